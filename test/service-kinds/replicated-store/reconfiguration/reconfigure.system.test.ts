/** Stores that grow, shrink and move while clients call them. */
import { describe, expect, it } from 'vitest';
import { SECOND } from '../../../../src/core/time.ts';
import type { ReconfigurationObservation } from '../../../../src/engine/kernel/observation.ts';
import { parseScenario } from '../../../../src/scenario/parse-scenario.ts';
import { buildSimulation } from '../../../../src/simulation/build-simulation.ts';
import { checkScenario } from '../../../../src/simulation/check-scenario.ts';

interface Reconfigured {
  /** How the store keeps its copies, where it runs first, and its orders. */
  readonly store: string;
  readonly more?: string;
  readonly seed?: number;
}

function reconfigure({ store, more = '', seed = 1 }: Reconfigured) {
  const text = `
name: reconfiguration
duration: 90s
topology: {zones: {a: {nodes: 3}, b: {nodes: 3}}}
services: {store: {kind: replicated-store, ${store}}}
clients:
  web: {target: store, arrivals: {poisson: 10/s}, mix: {write: 1}, keys: {uniform: 50}, timeout: 5s, retry: {attempts: 9, budget: unlimited}}
verify: {linearizability: true, logs: true}
${more}`;
  const parsed = parseScenario({ name: 'reconfiguration', text, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('; '));
  const told: ReconfigurationObservation[] = [];
  let unanswered = 0;
  let simulation: ReturnType<typeof buildSimulation> | undefined;
  let check: ReturnType<typeof checkScenario> | undefined;
  simulation = buildSimulation(parsed.scenario, seed, (trace) => {
    check = checkScenario(parsed.scenario, seed, trace, { simulation: () => simulation });
    trace.subscribe('reconfiguration', (observation) => void told.push(observation));
    trace.subscribe('operation', ({ type, time }) => {
      if (time > 0 && (type === 'fail' || type === 'info')) unanswered++;
    });
  });
  const { kernel, cluster, end, stores } = simulation;
  kernel.run(end);
  const nameOf = (node: number): string => cluster.topology.nodes[node].name;
  const leader = stores[0].leader();
  const voters = leader === undefined ? [] : (stores[0].status(leader)?.membership.voters ?? []);
  return {
    steps: told.map(({ change, detail }) => (change === 'step' ? detail : [change, detail].filter(Boolean).join(': '))),
    surplus: Math.max(...told.map((each) => each.surplus)),
    seconds: told.map(({ time }) => time / SECOND),
    voters: voters.map((process) => nameOf(cluster.nodeOf(process))).sort(),
    running: stores[0]
      .replicas()
      .filter((node) => stores[0].status(node) !== undefined)
      .map(nameOf)
      .sort(),
    unanswered,
    violations: check?.finish(end) ?? [],
  };
}

const done = { unanswered: 0, violations: [] };

describe('a store that is to run elsewhere', () => {
  it.each(['consensus: raft', 'consensus: multi-paxos', 'replication: primary-backup', 'replication: chain'])(
    'moves, and back, without losing an answer (%s)',
    (scheme) => {
      const store = `${scheme}, nodes: n1..n3, operations: [{at: 5s, run-on: n4..n6}, {at: 50s, run-on: n1..n3}]`;
      const { steps, ...rest } = reconfigure({ store });
      expect(rest).toMatchObject({ ...done, voters: ['n1', 'n2', 'n3'] });
      expect(steps.filter((step) => step?.endsWith('takes the lead')).length).toBeGreaterThanOrEqual(1);
      expect(steps).toContain('done');
    },
  );

  it('grows and shrinks', () => {
    const store =
      'consensus: raft, nodes: n1..n3, operations: [{at: 5s, run-on: n1..n5}, {at: 25s, run-on: "n3, n4, n5"}]';
    const { steps, ...rest } = reconfigure({ store });
    expect(rest).toMatchObject({ ...done, voters: ['n3', 'n4', 'n5'], running: ['n3', 'n4', 'n5'], surplus: 2 });
    expect(steps.slice(0, 6)).toEqual([
      'begun: to n1, n2, n3, n4, n5',
      'n4 catches up',
      'n4 gets its vote',
      'n5 catches up',
      'n5 gets its vote',
      'done',
    ]);
  });

  it('replaces a machine that is dead, and goes on when one of the new ones dies', () => {
    const faults = 'faults: [{crash: n3, at: 5s}, {crash: n4, at: 10500ms, for: 20s}]';
    const store = 'consensus: raft, nodes: n1..n3, operations: [{at: 10s, run-on: "n1, n4, n5"}]';
    const { steps, voters, ...rest } = reconfigure({ store, more: faults });
    expect(rest).toMatchObject(done);
    expect(voters).toEqual(['n1', 'n4', 'n5']);
    // n5 takes the place of the dead one while n4 is down.
    expect(steps.indexOf('n5 gets its vote')).toBeLessThan(steps.indexOf('n4 gets its vote'));
    expect(steps.indexOf('n3 leaves')).toBeLessThan(steps.indexOf('n5 gets its vote'));
  });

  it('pauses while the store would tolerate fewer failures, and says for whom it waits', () => {
    const store = 'consensus: raft, nodes: n1..n5, operations: [{at: 10s, run-on: n1..n3}]';
    const { steps, voters } = reconfigure({ store, more: 'faults: [{crash: n2, at: 5s}]' });
    expect(steps.at(-1)).toMatch(/^waiting: waits for n2, without which/);
    expect(voters).toHaveLength(5);
  });

  it('is replaced by the next order, and gives up when it is told to', () => {
    const operations = '[{at: 5s, run-on: n4..n6}, {at: 7s, run-on: n1..n3}, {at: 50s, for: 3s, run-on: n4..n6}]';
    const { steps, running, ...rest } = reconfigure({
      store: `consensus: raft, nodes: n1..n3, operations: ${operations}`,
    });
    expect(rest).toMatchObject(done);
    expect(steps).toContain('superseded');
    expect(steps.at(-1)).toBe('given-up');
    expect(running).toEqual(expect.arrayContaining(['n1', 'n2', 'n3']));
  });

  it('loses answers in orders that look at nothing', () => {
    const store = 'consensus: raft, options: {electionTimeout: 3s..4s}, nodes: n1..n3';
    const move = (order: string) =>
      reconfigure({
        store: `${store}, operations: [{at: 10s, run-on: n4..n6, order: ${order}}]`,
        more: 'faults: [{crash: n4, at: 12s, for: 30s}]',
      });
    const [careful, careless] = ['learner-first', 'remove-first'].map(move);
    expect(careful.unanswered).toBe(0);
    expect(careless.unanswered).toBeGreaterThan(0);
  });
});
