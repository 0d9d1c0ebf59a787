/** Each check of a declared guarantee finds an algorithm that secretly does less, and the generators draw what it needs. */
import { describe, expect, it } from 'vitest';
import { detectionAlgorithms, withDetection } from '../../../src/algorithms/detection/registry.ts';
import { electionRecipes, withElection } from '../../../src/algorithms/election/registry.ts';
import { quorum } from '../../../src/algorithms/replication/quorum/quorum.ts';
import { replicationSchemes, withReplication } from '../../../src/algorithms/replication/registry.ts';
import type { ReplicationScheme } from '../../../src/algorithms/replication/replication.ts';
import type { ParameterValues } from '../../../src/core/parameters.ts';
import { SECOND } from '../../../src/core/time.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { printScenario } from '../../../src/scenario/print/print-scenario.ts';
import { NO_MESSAGES } from '../../../src/search/hunt/discover-message-kinds.ts';
import { drawPlan } from '../../../src/search/hunt/draw-plan.ts';
import type { Plan } from '../../../src/search/hunt/plan.ts';
import { planToScenario } from '../../../src/search/hunt/plan-to-scenario.ts';
import { runPlan } from '../../../src/search/hunt/run-plan.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';

const RUNS = 150;

const plansOf = (protocol: string, options: ParameterValues = {}): Plan[] =>
  Array.from({ length: RUNS }, (_, seed) => drawPlan({ protocol, options, beyond: false, ...NO_MESSAGES }, seed));

/** Calls `act` while the algorithm runs with other options than those that it declares its guarantees for. */
function secretly<T>(name: string, secret: ParameterValues, act: () => T): T {
  const [scheme, detector, recipe] = [
    replicationSchemes.get(name),
    detectionAlgorithms.get(name),
    electionRecipes.get(name),
  ];
  if (scheme !== undefined) {
    const create: ReplicationScheme['create'] = (environment, clients, config) =>
      scheme.create(environment, clients, { ...config, options: { ...config.options, ...secret } });
    return withReplication({ ...scheme, create }, act);
  }
  return detector === undefined
    ? withElection({ ...recipe!, create: (host, options) => recipe!.create(host, { ...options, ...secret }) }, act)
    : withDetection({ ...detector, create: (host, options) => detector.create(host, { ...options, ...secret }) }, act);
}

const breaks = (property: string) => (plan: Plan) =>
  runPlan(plan, { counts: (name) => name === property }).violations[0]?.property === property;

function replay(plan: Plan): string[] {
  const parsed = parseScenario({ name: '', text: printScenario(planToScenario(plan)), sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  return runScenario(parsed.scenario, plan.seed).violations.map(({ property }) => property);
}

it.each<[string, string, ParameterValues, ParameterValues]>([
  ['quorum-reads', 'quorum', { readQuorum: 2, writeQuorum: 2, handoff: 'strict' }, { readQuorum: 1 }],
  [
    'quorum-reads',
    'quorum',
    { blockingReadRepair: true, copies: 3, readQuorum: 2, writeQuorum: 2 },
    { blockingReadRepair: false },
  ],
  ['write-quorum', 'quorum', { writeQuorum: 2 }, { writeQuorum: 1 }],
  ['write-quorum', 'quorum', { tombstoneGrace: 60 * SECOND }, { tombstoneGrace: SECOND / 10 }],
  ['hinted-handoff', 'quorum', { handoff: 'strict', antiEntropyInterval: 0 }, { handoff: 'off' }],
  ['acknowledged-copies', 'primary-backup', { acknowledge: 'semi-synchronous' }, { acknowledge: 'asynchronous' }],
  ['replica-reads', 'craq', { consistency: 'bounded', versionsAhead: 1 }, { versionsAhead: 9 }],
  ['lease-reads', 'craq', { consistency: 'bounded' }, { consistency: 'eventual' }],
  ['liveness', 'chain', { failover: 'automatic' }, { failover: 'manual' }],
  ['heartbeat-timeout', 'fixed-timeout', { timeout: 10 * SECOND }, { timeout: 8 * SECOND }],
  ['detector-accuracy', 'fixed-timeout', { timeout: 10 * SECOND }, { timeout: SECOND }],
  ['swim-rules', 'swim', { suspicionMultiplier: 4 }, { suspicionMultiplier: 3 }],
  ['swim-rules', 'swim', { indirectProbes: 3 }, { indirectProbes: 0 }],
  ['swim-rules', 'swim', { targets: 'round-robin' }, { targets: 'random' }],
  ['swim-rules', 'lifeguard', { lhaProbe: true }, { lhaProbe: false }],
  ['lease-gap', 'chubby', { lockDelay: 5 * SECOND }, { lockDelay: 0 }],
  ['lease-takeover', 'zookeeper', { sessionTimeout: 3 * SECOND }, { sessionTimeout: 15 * SECOND }],
])('%s finds %s with %j that runs with %j', (property, name, declared, secret) => {
  const plans = plansOf(name, declared);
  const found = secretly(name, secret, () => plans.find(breaks(property)));
  expect(found).toBeDefined();
  expect(secretly(name, secret, () => replay(found!))).toContain(property);
  expect(runPlan(found!).violations).toEqual([]);
});

it.each(['last-write-wins', 'siblings'])('a quorum store with %s that ignores deletes is found', (conflicts) => {
  const create: ReplicationScheme['create'] = (environment, clients, config) => {
    const replica = quorum.create(environment, clients, config);
    return {
      ...replica,
      request: (request) =>
        request.command.op === 'delete'
          ? clients.answer(request, { status: 'ok', value: null })
          : replica.request(request),
    };
  };
  const plans = plansOf('quorum', { conflicts });
  expect(withReplication({ ...quorum, create }, () => plans.some(breaks('write-quorum')))).toBe(true);
});

it('a replica with stale reads that answers writes like reads is found', () => {
  const scheme = replicationSchemes.get('primary-backup')!;
  const create: ReplicationScheme['create'] = (environment, clients, config) => {
    const replica = scheme.create(environment, clients, config);
    return {
      ...replica,
      request: (request) => replica.request({ ...request, command: { ...request.command, op: 'read' } }),
    };
  };
  const plans = plansOf(scheme.name, { reads: 'any' });
  expect(withReplication({ ...scheme, create }, () => plans.some(breaks('replica-reads')))).toBe(true);
});

describe('drawn plans', () => {
  it('wipe one disk of a scheme at most, and still require liveness', () => {
    const wipes = (plan: Plan): number => plan.faults.filter(({ kind }) => kind === 'wipe').length;
    const plans = plansOf('chain');
    expect(Math.max(...plans.map(wipes))).toBe(1);
    expect(plans.some((plan) => wipes(plan) === 1 && plan.healing !== undefined)).toBe(true);
    expect(Math.max(...plansOf('quorum', { writeQuorum: 1 }).map(wipes))).toBe(0);
  });

  it('keep the configuration in another store, in a file that replays', () => {
    const plan = plansOf('craq').find(({ faults }) => faults.some(({ groups }) => groups[0]?.endsWith('of keeper')));
    expect(planToScenario(plan!).services).toMatchObject([{ configuration: 'keeper' }, { name: 'keeper' }]);
    expect(replay(plan!)).toEqual([]);
  });

  it('of a detector name no roles, which its file could not have', () => {
    const targets = plansOf('swim').flatMap(({ faults }) => faults.flatMap(({ groups }) => groups));
    expect(targets.filter((target) => /leader|follower|majority|minority/.test(target))).toEqual([]);
  });

  it.each(['raft', 'primary-backup', 'quorum'])('of %s require liveness in three runs of four', (protocol) => {
    expect(plansOf(protocol).filter(({ healing }) => healing !== undefined).length).toBeGreaterThan(0.75 * RUNS);
  });
});

it('a paused leader of client-go that takes a released lease back leads with a new token', () => {
  const text = `
name: x
duration: 3min
services:
  store: {kind: replicated-store, instances: 1, consensus: raft, stateMachine: lock-service}
  workers: {kind: worker-group, instances: 2, store: store, election: {client-go: {releaseOnCancel: true}}}
faults:
  - {pause: leader of workers, at: 20s, for: 40s}
  - {stop: leader of workers, at: 55s}
`;
  const parsed = parseScenario({ name: '', text, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  const tokens: number[] = [];
  runScenario(parsed.scenario, 1, {
    watch: (trace) =>
      trace.subscribe('protocol', ({ service, event }) => {
        if (service === 'workers' && event.type === 'role' && event.role === 'leader') tokens.push(event.term);
      }),
  });
  expect(tokens).toEqual([0, 1, 2]);
});
