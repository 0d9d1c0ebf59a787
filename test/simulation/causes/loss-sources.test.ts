import { expect, it } from 'vitest';
import { lossSourcesOf } from '../../../src/simulation/causes/loss-sources.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { scenarioOf } from '../../engine/measure/overview/run-text.ts';

const system = ({ web = '', rest = '', pay = '' }): string => `duration: 40s
services:
  web: {kind: pool, instances: 2, serviceTime: 20ms, calls: [{target: pay}]${web}}
  pay: {kind: external${pay}}
clients: {users: {target: web, arrivals: {poisson: 10/s}, timeout: 1s, retry: none}}
${rest}`;

it.each([
  ['pause of each node of web', { rest: 'faults: [{pause: each node of web, mtbf: 10s, repair: 2s}]' }],
  ['cut', { rest: 'faults: [{name: cut, isolate: web-1, at: 5s}, {heal: cut, at: 20s}]' }],
  ['bad release v1 of web', { web: ', releases: [{at: 5s, bad: {errors: 100%}}]' }],
  ['outage of pay', { pay: ', outages: [{at: 5s, for: 10s}]' }],
  ['outage of pay', { pay: ', availability: 50%, meanOutage: 5s' }],
  ['bad configuration change “flag”', { rest: 'configChanges: {flag: {target: web, at: 5s, bad: {errors: 100%}}}' }],
  ['maintenance kernel', { rest: 'maintenance: {kernel: {nodes: nodes of web, at: 5s, takes: 5s, order: as-listed}}' }],
  [
    'expiry of certificates',
    {
      rest: 'security: {traffic: {web: {protocol: tls, maxConnectionAge: 2s}}, certificates: {lifetime: 1d, age: 86390s, renewAt: none}}',
    },
  ],
  [
    'revocation of users at web',
    { rest: 'security: {access: {web: {permissions: {users: all}, revoke: {users: 10s}}}}' },
  ],
])('has "%s" as its only source, without which nothing is lost', (label, parts) => {
  const scenario = scenarioOf(system(parts));
  const sources = lossSourcesOf(scenario);
  expect(sources.map((source) => source.label)).toEqual([label]);
  expect(runScenario(scenario, 1).availability.requests).toBeLessThan(1);
  expect(runScenario(sources[0].without(scenario), 1).availability.requests).toBe(1);
});

it('leaves the draws of the other faults as they were', () => {
  const random = (name: string) => `{name: ${name}, pause: a random node of web, every: {exponential: 5s}, for: 1s}`;
  const scenario = scenarioOf(system({ rest: `faults: [${random('x')}, ${random('y')}]` }));
  const spansOfY = (each: typeof scenario) =>
    runScenario(each, 1, { overview: true })?.overview?.disturbances.filter(({ name }) => name === 'y');
  expect(spansOfY(scenario)?.length).toBeGreaterThan(2);
  expect(spansOfY(lossSourcesOf(scenario)[0].without(scenario))).toEqual(spansOfY(scenario));
});

it('lets the earlier rate go on without a step, and takes no fall for a source', () => {
  const schedule = '{schedule: [{rate: 10/s}, {at: 10s, rate: 80/s}, {at: 20s, rate: 60/s}, {at: 30s, rate: 10/s}]}';
  const scenario = scenarioOf(system({}).replace('{poisson: 10/s}', schedule));
  const sources = lossSourcesOf(scenario);
  expect(sources).toMatchObject([{ label: 'traffic × 8', start: 10e6, end: 30e6 }]);
  const { arrivals } = sources[0].without(scenario).clients[0] as unknown as {
    arrivals: { steps: { rate: number }[] };
  };
  expect(new Set(arrivals.steps.map(({ rate }) => rate))).toEqual(new Set([10]));
});

it('tells equal faults apart by their times', () => {
  const scenario = scenarioOf(
    system({ rest: 'faults: [{kill: web-1, at: 10s, for: 3s}, {kill: web-1, at: 30s, for: 3s}]' }),
  );
  expect(lossSourcesOf(scenario).map(({ label }) => label)).toEqual(['kill of web-1 at 10 s', 'kill of web-1 at 30 s']);
});
