import { expect, it } from 'vitest';
import { axisName, valueLabel } from '../../../src/report/comparison/axis-words.ts';
import { describeAxes } from '../../../src/simulation/compare/axes.ts';

it.each([
  ['services.web.healthChecks.every', 'every', 'health-check interval'],
  ['services.web.healthChecks', 'healthChecks', 'health checks'],
  ['services.web.serviceTime.exponential', 'exponential', 'service time'],
  ['services.web.serviceTime.lognormal.p99', 'p99', 'service time p99'],
  ['services.web.balancer', 'web.balancer', 'web balancer'],
  ['services.web.queue', 'queue', 'queue'],
  ['services.store.options.readQuorum', 'readQuorum', 'read quorum'],
  ['services.web.scaling.min', 'min', 'scaling minimum'],
  ['clients.users.retry.attempts', 'attempts', 'attempts'],
  ['clients.a.arrivals.poisson', 'a.arrivals.poisson', 'a offered load'],
  ['topology.links.cross-zone.latency.uniform', 'uniform', 'cross-zone latency'],
  ['faults.0.crash', 'crash', 'target of the crash'],
  ['services.cache.ttl', 'ttl', 'TTL'],
  ['topology.nodes', 'nodes', 'nodes'],
  ['faults[0].for', 'for', 'fault length'],
  ['faults[1].for', 'faults[1].for', 'fault length #2'],
  ['compression.web', 'web', 'web compression'],
  ['services.cache', 'cache', 'settings of cache'],
  ['faults.crash', 'crash', 'crash fault'],
  ['faults.0.factor', 'factor', 'slowdown factor'],
  ['services.web.calls.0.timeout', 'timeout', 'call timeout'],
  ['services.web.autoscaler.horizontal.cpu', 'cpu', 'CPU target'],
  ['services.web.autoscaler.predictive.gamma', 'gamma', 'predictive gamma'],
  ['topology.nodes.n3.cores', 'cores', 'cores'],
  ['security.access.web.timeout', 'timeout', 'access timeout'],
  ['services.web.balancer.my-plug-in.draws', 'draws', 'my-plug-in draws'],
  ['services.constructor.toString', 'toString', 'to string'],
  ['services.web.queue', 'my label', 'my label'],
])('the axis %s with the label %s is called "%s"', (path, label, name) => {
  expect(axisName({ path, label })).toBe(name);
});

it.each([
  ['services.store.options.preVote', ['true', 'false'], ['Pre-vote: yes', 'Pre-vote: no']],
  ['services.web.healthChecks', ['none', '{every: 1s, timeout: 500ms}'], ['Health checks: none', 'Health checks: on']],
  ['clients.users.retry', ['none', '{attempts: 3}'], ['Retry: none', 'Retry: attempts = 3']],
  [
    'clients.users.retry',
    ['{attempts: 3, budget: 5%}', '{attempts: 3, budget: 20%}'],
    ['Retry: budget = 5 %', 'Retry: budget = 20 %'],
  ],
  [
    'clients.users.retry',
    ['{attempts: 3}', '{attempts: 3, budget: 20%}'],
    ['Retry: attempts = 3', 'Retry: attempts = 3, budget = 20 %'],
  ],
  [
    'faults',
    ['[]', '[{kill: n1, at: 5s}]', '[{crash: n1, at: 5s}]'],
    ['Faults: none', 'Faults: kill n1', 'Faults: crash n1'],
  ],
  ['faults.0', ['none', '{crash: n1, at: 5s}'], ['Fault #1: none', 'Fault #1: crash n1, at 5 s']],
  ['services.db.options', ['{reads: any}', '{reads: primary}'], ['reads = any', 'reads = primary']],
  [
    'services.bank',
    ['{errors: 5%}', '{outages: [{at: 5s}]}'],
    ['Settings of bank: error rate = 5 %', 'Outages (at 5 s)'],
  ],
  [
    'services.bank',
    ['{errors: 5%}', '{duringOutage: timeout, outages: [{at: 5s}]}'],
    ['Settings of bank: error rate = 5 %', 'Settings of bank: kind of outage = timeout'],
  ],
  ['faults.hang', ['none', '{name: hang, pause: n1, at: 5s}'], ['Hang fault: none', 'Hang fault: on']],
  ['services.web.balancer', ['random', '{ring-hash: {virtualNodes: 8}}'], ['Random', 'Ring-hash (virtual nodes = 8)']],
])('the values of %s, %j, are called %j', (path, values, labels) => {
  const [axis] = describeAxes([{ path, values }]);
  expect(values.map((_, i) => valueLabel(axis, i))).toEqual(labels);
});
