/**
 * A kind of one's own in every registry, and everywhere that it should turn up: nothing knows the built-in ones by name. A
 * registry that is added to `PluginRegistries` does not compile here until it has a kind, too.
 */

import { beforeAll, describe, expect, it } from 'vitest';
import { raidRebuild } from '../../../examples/plugins/raid-rebuild.ts';
import { adaptiveLimit } from '../../../src/algorithms/admission/adaptive-limit.ts';
import { type AlertingRule, WHOLE_SERVICE } from '../../../src/algorithms/alerting/alerting.ts';
import { horizontal } from '../../../src/algorithms/autoscaling/horizontal/horizontal.ts';
import { leastConnections } from '../../../src/algorithms/balancing/least-connections.ts';
import { copysets } from '../../../src/algorithms/block-placement/copysets.ts';
import { oldestFirst } from '../../../src/algorithms/block-repair/oldest-first.ts';
import { sieve } from '../../../src/algorithms/caching/sieve.ts';
import { sessionClient } from '../../../src/algorithms/client-library/session-client.ts';
import { raft } from '../../../src/algorithms/consensus/raft/raft.ts';
import { swim } from '../../../src/algorithms/detection/swim/swim.ts';
import { clientGo } from '../../../src/algorithms/election/client-go.ts';
import { afterDelay } from '../../../src/algorithms/hedging/after-delay.ts';
import { srpt } from '../../../src/algorithms/queueing/srpt.ts';
import { byCount } from '../../../src/algorithms/range-placement/by-count.ts';
import { primaryBackup } from '../../../src/algorithms/replication/primary-backup/primary-backup.ts';
import { tokenBucket } from '../../../src/algorithms/retry/token-bucket.ts';
import { bestFit } from '../../../src/algorithms/scheduling/best-fit.ts';
import { keyValue } from '../../../src/algorithms/state-machine/key-value.ts';
import { allTopics } from '../../../src/cli/list-topics.ts';
import { SECOND } from '../../../src/core/time.ts';
import { summarize } from '../../../src/engine/measure/summarize.ts';
import { type RepairAction, repairActions } from '../../../src/engine/service-runtime/repair/actions.ts';
import type { Invariant } from '../../../src/engine/verify/invariant.ts';
import { checkLinearizable } from '../../../src/engine/verify/linearizability/check-linearizable.ts';
import { type PluginRegistries, REGISTRIES } from '../../../src/host/plugins/plugin.ts';
import { jsonSchema } from '../../../src/scenario/json-schema.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { printScenario } from '../../../src/scenario/print/print-scenario.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import { drawPlan } from '../../../src/search/hunt/draw-plan.ts';
import { renderFinding } from '../../../src/search/hunt/explain/render-finding.ts';
import type { HuntSpace } from '../../../src/search/hunt/hunt-space.ts';
import type { Plan } from '../../../src/search/hunt/plan.ts';
import { planToScenario } from '../../../src/search/hunt/plan-to-scenario.ts';
import { runPlan } from '../../../src/search/hunt/run-plan.ts';
import { shrinkViolation } from '../../../src/search/hunt/shrink/shrink-violation.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';

/** Broken wherever the fault of the same plug-in strikes a second time. */
const rebuiltOnce: Invariant = {
  name: 'rebuilt-once',
  statement: 'No disks are rebuilt twice.',
  source: 'own',
  cost: 'always',
  watch(trace, { report }) {
    let rebuilds = 0;
    trace.subscribe('fault', ({ time, fault, phase, description }) => {
      if (fault === raidRebuild.name && phase === 'start' && ++rebuilds > 1) report(time, description);
    });
    return () => {};
  },
};

const fewerServers: AlertingRule = {
  name: 'own-rule',
  summary: 'fewer servers are ready than there should be',
  source: 'own',
  example: '{own-rule: 3}',
  options: { 'own-rule': { type: 'integer', doc: 'so many servers', min: 1 } },
  window: () => 0,
  reads: () => 'machines',
  create: ({ 'own-rule': wanted }) => ({
    holds: (service) => (service.ready() < Number(wanted) ? [WHOLE_SERVICE] : []),
    explain: (service) => `${service.name}: ${service.ready()} servers`,
  }),
};

const restart = repairActions.get('restart') as RepairAction;

type Kinds = {
  readonly [Registry in Exclude<
    keyof PluginRegistries,
    'registerProgram' | 'registerServiceKind' | 'registerSystem'
  >]: Parameters<PluginRegistries[Registry]>[0];
};

const OWN: Kinds = {
  registerConsensus: { ...raft, name: 'own-consensus' },
  registerReplication: { ...primaryBackup, name: 'own-scheme' },
  registerStateMachine: { ...keyValue, name: 'own-machine' },
  registerClientLibrary: { ...sessionClient, name: 'own-client' },
  registerRangePlacement: { ...byCount, name: 'own-placement' },
  registerBalancing: { ...leastConnections, name: 'own-balancer' },
  registerAutoscaling: { ...horizontal, name: 'own-autoscaler' },
  registerScheduling: { ...bestFit, name: 'own-scheduler' },
  registerElection: { ...clientGo, name: 'own-election' },
  registerDetection: { ...swim, name: 'own-detector' },
  registerBlockPlacement: { ...copysets, name: 'own-blocks' },
  registerBlockRepair: { ...oldestFirst, name: 'own-block-repair' },
  registerCachePolicy: { ...sieve, name: 'own-cache-policy' },
  registerQueueing: { ...srpt, name: 'own-discipline' },
  registerAdmission: { ...adaptiveLimit, name: 'own-admission' },
  registerRetryPolicy: { ...tokenBucket, name: 'own-retries' },
  registerHedgePolicy: { ...afterDelay, name: 'own-hedges' },
  registerAlertingRule: fewerServers,
  registerRepairAction: { ...restart, name: 'own-action' },
  registerProduct: {
    name: 'own-product',
    summary: 'a web server',
    source: 'own',
    example: '',
    kinds: ['pool'],
    settings: { workers: { doc: 'requests in progress', default: '8' } },
    read: (text) => [{ name: '', settings: [{ name: 'workers', value: text.trim(), line: 1 }] }],
    expand: (settings) => [{ key: 'concurrency', value: `${settings.get('workers')}`, from: ['workers'] }],
  },
  registerFault: raidRebuild,
  registerInvariant: rebuiltOnce,
  registerModel: { name: 'own-model', summary: 'a bell', initial: 0, operations: { ring: (n) => ({ state: n }) } },
};

beforeAll(() => {
  for (const [registry, kind] of Object.entries(OWN)) {
    (REGISTRIES[registry as keyof PluginRegistries] as (kind: unknown) => void)(kind);
  }
});

const FILE = `
name: of my own
duration: 60s
topology: {nodes: 6}
services:
  store:
    {kind: replicated-store, nodes: [n1, n2, n3], consensus: own-consensus, stateMachine: own-machine, clientLibrary: own-client}
  copies: {kind: replicated-store, nodes: [n1, n2, n3], replication: own-scheme}
  ranges: {kind: sharded-store, nodes: [n4, n5, n6], placement: own-placement}
  web:
    {kind: pool, product: own-product, nodes: [n4, n5], serviceTime: 1ms, balancer: own-balancer, queue: own-discipline, admission: own-admission, autoscaler: own-autoscaler, scaling: {min: 1, max: 2}}
  grid: {kind: batch, nodes: [n6], scheduler: own-scheduler, memory: 1GiB}
  workers: {kind: worker-group, nodes: [n6], store: store, election: own-election}
  members: {kind: membership, detector: own-detector}
  front: {kind: cache, origin: web, capacity: 10, policy: own-cache-policy}
  files: {kind: file-system, blocks: 100, placement: own-blocks, repair: {order: own-block-repair}}
clients:
  probes: {kind: probe, target: store, every: 1s, timeout: 1s}
  users: {target: web, arrivals: {poisson: 1/s}, retry: {policy: own-retries}, hedge: {policy: own-hedges}}
jobs:
  small: {target: grid, arrivals: {poisson: 1/s}, tasks: 1, runtime: 1s, memory: 1MiB}
faults:
  - {raid-rebuild: nodes of store, factor: 10000, at: 10s, for: 20s}
alerts:
  few: {own-rule: 1, service: web}
repair:
  few: {when: few, do: own-action}
`;

const parsed = (text: string): Scenario => {
  const result = parseScenario({ name: 'own.yaml', text, sha256: '' });
  if (!result.ok) throw new Error(result.problems.map(({ message }) => message).join('\n'));
  return result.scenario;
};

describe('a kind of one’s own', () => {
  it.each(Object.keys(OWN) as (keyof Kinds)[])('has to be whole, and takes no name twice: %s', (registry) => {
    const register = REGISTRIES[registry] as (kind: object) => void;
    expect(() => register(OWN[registry])).toThrow(`named "${OWN[registry].name}" is registered already`);
    expect(() => register({ name: 'bare' })).toThrow(/ "bare" has no \w+/);
  });

  it('is listed, whatever it is', () => {
    const listed = Object.values(allTopics()).flatMap(({ entries }) => entries().map(({ name }) => name));
    for (const { name } of Object.values(OWN)) expect(listed).toContain(name);
  });

  it('is known to scenarios, and to editors', () => {
    const scenario = parsed(FILE);
    expect(scenario.services.find(({ name }) => name === 'web')).toMatchObject({ concurrency: 8 });
    expect(parsed(printScenario(scenario))).toEqual(scenario);
    const schema = JSON.stringify(jsonSchema());
    const { registerInvariant: _, registerModel: __, ...named } = OWN;
    for (const { name } of Object.values(named)) expect(schema).toContain(`"${name}"`);
  });

  it('runs, and is the cause of the downtime that it brings', () => {
    const run = runScenario(parsed(FILE), 1);
    expect(run.violations).toEqual([]);
    expect(summarize([run]).downtime).toMatchObject([{ cause: 'disk stall', incidents: 1 }]);
    expect(run.incidents).toMatchObject([{ trigger: 'rebuild of the disks (×10000) of the store nodes' }]);
  });

  it('explains histories', () => {
    const history = ['invoke', 'ok'].map((type) => JSON.stringify({ process: 0, type, f: 'ring' })).join('\n');
    expect(checkLinearizable(history, 'own-model')).toMatchObject({ verdict: { verdict: 'linearizable' } });
  });
});

describe('a hunt', () => {
  const SPACE: HuntSpace = {
    protocol: 'own-consensus',
    options: {},
    messageKinds: [],
    beyond: false,
    stateMachine: { name: 'own-machine', options: { sessions: 100 } },
    clientLibrary: { name: 'own-client', options: {} },
  };
  const breaks = (plan: Plan): boolean =>
    runPlan(plan).violations.some(({ property }) => property === rebuiltOnce.name);

  it('draws a fault, finds what it breaks, makes that small and tells it', async () => {
    const seed = Array.from({ length: 500 }, (_, i) => i).find((i) => breaks(drawPlan(SPACE, i)));
    const { plan } = shrinkViolation(drawPlan(SPACE, seed ?? -1), rebuiltOnce.name);
    expect(plan.faults.map(({ kind }) => kind)).toEqual(['raid-rebuild', 'raid-rebuild']);
    expect([plan.operations, plan.adminOperations]).toEqual([[], []]);
    const { yaml, text } = await renderFinding({ plan, command: 'run', version: '' });
    expect(text).toMatch(/rebuild of the disks \(×\d+\) of n1/);
    expect(yaml).toContain('stateMachine: {own-machine: {sessions: 100}}');
    expect(yaml).toContain('clientLibrary: own-client');
    expect(parseScenario({ name: '', text: yaml, sha256: '' }).warnings).toEqual([]);
    const { faults, verify } = planToScenario(plan);
    expect(parsed(yaml)).toMatchObject({ faults, verify });
    expect(runScenario(parsed(yaml), plan.seed).violations[0]).toMatchObject({ property: rebuiltOnce.name });
    expect(plan.duration).toBeLessThan(SECOND);
  });
});
