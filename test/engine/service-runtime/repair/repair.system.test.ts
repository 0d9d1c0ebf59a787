/** What whoever repairs does, to what, and what he leaves alone. */
import { describe, expect, it } from 'vitest';
import { runOf } from '../control-plane/clusters.ts';

const store = (repair: string, faults: string, more = ''): string => `
duration: 2h
topology: {zones: {a: {nodes: 1}, b: {nodes: 1}, c: {nodes: 1}, d: {nodes: 1}}}
services: {store: {kind: replicated-store, consensus: raft, nodes: [n1, n2, n3], spares: n4, options: {heartbeatInterval: 1s, electionTimeout: 5s..9s}}}
clients: {probes: {kind: probe, target: store, every: 10s, from: zone b}}
controlPlane: swarm
repair: ${repair}
faults: [${faults}]
${more}`;

const actions = (text: string, seed?: number) => {
  const run = runOf(text, seed);
  const told = run
    .of('repair')
    .filter(({ change }) => change !== 'noticed')
    .map(({ action, nodes, change, time }) => ({ what: `${action} n${nodes[0] + 1} ${change}`, at: time / 1e6 }));
  return { run, told, what: told.map(({ what }) => what) };
};

const isUp = ({ run }: ReturnType<typeof actions>, node: number): boolean => run.cluster.isUp(node);

describe('a machine that crashed', () => {
  it('stays down for ever where no operator repairs it', () => {
    expect(runOf(store('none', '{crash: n1, at: 10min}')).cluster.isUp(0)).toBe(false);
  });

  it('is restarted when it has been given up, and needs nothing more', () => {
    const done = actions(store('{dead: {do: [restart, replace, page]}}', '{crash: n1, at: 10min}'));
    expect(done.what).toEqual(['restart n1 begun', 'restart n1 done']);
    // Swarm: 10 to 16 s of silence, and 5 s more.
    expect(done.told[0].at - 600).toBeGreaterThan(15);
    expect(done.told[0].at - 600).toBeLessThan(22);
    expect(done.told[1].at - done.told[0].at).toBeCloseTo(60, 3);
    expect(isUp(done, 0)).toBe(true);
  });

  it('comes back at the end of the fault and not before, if it has one, unless it is replaced', () => {
    const restarted = actions(store('{dead: {do: restart}}', '{crash: n1, at: 10min, for: 30min}'));
    const returns = restarted.run.of('node').filter(({ node, change }) => node === 0 && change === 'restart');
    expect(returns.map(({ time }) => time / 60e6)).toEqual([40]);
    const replaced = actions(store('{dead: {do: {replace: {takes: 2min}}}}', '{crash: n1, at: 10min, for: 30min}'));
    expect(replaced.what).toEqual(['replace n1 begun', 'replace n1 done']);
    const back = replaced.run.of('node').find(({ node, change }) => node === 0 && change === 'restart');
    expect((back?.time ?? 0) / 60e6).toBeLessThan(13);
  });

  it('breaks again after its mean time between failures, counted from the repair', () => {
    const { told, run } = actions(store('{dead: {do: restart, coolDown: 1s}}', '{crash: n1, mtbf: 10min}'));
    const crashes = run.of('node').filter(({ node, change }) => node === 0 && change === 'crash');
    expect(crashes.length).toBeGreaterThan(8);
    const repairs = told.filter(({ what }) => what === 'restart n1 done');
    expect(crashes[1].time / 1e6 - repairs[0].at).toBeCloseTo(600, 3);
  });
});

describe('where one action has not helped', () => {
  it('the next is taken, and in the end an operator comes, who ends an outage as well', () => {
    const rule = '{dead: {do: [restart, replace, {page: {reacts: 5min, takes: 10min}}], coolDown: 10min}}';
    const done = actions(store(rule, '{outage: zone a, at: 10min}'));
    expect(done.what).toEqual([
      ...['restart n1 begun', 'restart n1 done', 'replace n1 begun', 'replace n1 done'],
      ...['page n1 begun', 'page n1 done'],
    ]);
    const [restart, , replace, , page, end] = done.told.map(({ at }) => at);
    expect(replace - restart).toBeCloseTo(660, 3);
    expect(page - replace).toBeCloseTo(97 + 600 + 300, 3);
    expect(end - page).toBeCloseTo(600, 3);
    expect(isUp(done, 0)).toBe(true);
  });

  it('an operator comes at once if too much looks broken for an automaton', () => {
    const rule = '{dead: {do: [restart, {page: {reacts: 1min, takes: 1min}}]}}';
    const { what } = actions(store(rule, '{crash: n1 and n2, at: 10min}'));
    expect([...what].sort()).toEqual(['page n1 begun', 'page n1 done', 'page n2 begun', 'page n2 done']);
  });
});

it('leaves a machine alone after an action, whichever rule it was', () => {
  const rules =
    '{first: {when: silent, do: restart, coolDown: 20min}, second: {when: gone, do: replace, coolDown: 1s}}';
  const { told } = actions(store(rules, '{crash: n1, at: [10min, 13min]}'));
  expect(told.map(({ what }) => what).slice(0, 3)).toEqual(['restart n1 begun', 'restart n1 done', 'restart n1 begun']);
  expect(told[2].at - told[1].at).toBeGreaterThanOrEqual(1200);
});

describe('a repairer that acts over the network', () => {
  const rule = '{dead: {when: silent, do: restart, maxBroken: 100%, coolDown: 1s}}';
  it.each([
    'partition: [control-plane, rest]',
    'partition: [control-plane, all nodes]',
    'crash: control-plane',
    'pause: control-plane',
  ])('does nothing while it has a fault itself: %s', (fault) => {
    for (const seed of [1, 2, 3]) {
      const { what, run } = actions(store(rule, `{${fault}, at: 7min, for: 50min}`), seed);
      expect(what).toEqual([]);
      expect(run.of('node').filter(({ node, change }) => node < 4 && change !== 'start')).toEqual([]);
    }
  });

  it('does nothing to a machine that he is cut off from, and it goes on', () => {
    const { what, run } = actions(store(rule, '{partition: [control-plane, n1], at: 7min, for: 50min}'));
    expect(run.suspicions().length).toBeGreaterThan(0);
    expect(what).toEqual([]);
  });

  it('goes on where he was when he is back', () => {
    const faults = '{crash: control-plane, at: 602s, for: 20min}, {crash: n1, at: 10min}';
    const { told, run } = actions(store(rule, faults));
    expect(told[0].at).toBeGreaterThan(1802);
    expect(run.cluster.isUp(0)).toBe(true);
  });
});

describe('a store', () => {
  it('gets a new copy on a spare in place of the one that is lost', () => {
    const { what, run } = actions(store('{copies: {do: re-replicate}}', '{outage: zone a, at: 10min}'));
    expect(what).toEqual(['re-replicate n1 begun', 're-replicate n1 done']);
    const [held] = run.stores;
    const leader = held.leader() as number;
    const voters = held.status(leader)?.membership.voters ?? [];
    expect([...voters].sort()).toEqual([1, 2, 3].map(held.processOn).sort());
  });

  it('is led by another one when an alert says that it is slow', () => {
    const rule = '{slow: {when: slow, do: fail-over}}';
    const alerts = 'alerts: {slow: {expr: p99 > 200ms, window: 1min}}';
    const { what, run } = actions(store(rule, '{slow-cpu: leader of store, factor: 3000, at: 10min}', alerts));
    expect(what).toEqual(['fail-over n1 begun', 'fail-over n1 done']);
    const late = run.of('operation').filter(({ type, time, invokedAt }) => type === 'ok' && time - invokedAt > 200_000);
    expect(late.length).toBeGreaterThan(0);
    expect(Math.max(...late.map(({ time }) => time / 60e6))).toBeLessThan(14);
  });

  it('is repaired by people when an alert says that it fails and no node is heard any more', () => {
    const rule = '{down: {when: failing, do: [restart, {page: {reacts: 5min, takes: 10min}}]}}';
    const alerts = 'alerts: {failing: {expr: errors > 50%, window: 1min}}';
    const { what, run } = actions(store(rule, '{crash: all nodes, at: 10min}', alerts));
    expect(run.suspicions()).toEqual([]);
    expect(what).toEqual(['page n1 begun', 'page n1 done']);
    expect([0, 1, 2].every((node) => run.cluster.isUp(node))).toBe(true);
  });
});

describe('a server of a pool', () => {
  const pool = (repair: string, fault: string): string => `
duration: 12min
topology: {nodes: 4}
services: {web: {kind: pool, initial: 3, serviceTime: {constant: 10ms}, outlierEjection: {baseTime: 2min, maxShare: 50%}}}
clients: {users: {target: web, arrivals: {poisson: 30/s}, timeout: 1s, retry: {attempts: 1}}}
repair: ${repair}
faults: [${fault}]
`;
  const slow = '{slow-cpu: n1, factor: 1000, at: 1min}';

  it('that is slow is as slow after a restart, and not after it was replaced', () => {
    const done = (action: string): string[] =>
      actions(pool(`{slow: {when: unhealthy, do: ${action}, coolDown: 10s}}`, slow)).what.filter((what) =>
        /done/.test(what),
      );
    expect(done('replace')).toEqual(['replace n1 done']);
    expect(done('restart').length).toBeGreaterThan(1);
  });

  it('is evicted: a free machine takes over', () => {
    const { what, run } = actions(pool('{slow: {when: unhealthy, do: evict}}', slow));
    expect(what.slice(0, 2)).toEqual(['evict n1 begun', 'evict n1 done']);
    expect(run.pools[0].wanted(3)).toBe(true);
    expect(run.pools[0].wanted(0)).toBe(false);
    expect(run.answered(300)).toBe(1);
  });
});

it('does not restart a healthy server because an isolated caller finds it unhealthy', () => {
  const { answered } = runOf(`
duration: 90s
topology: {zones: [a]}
services:
  batch: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: web}]}
  web: {kind: pool, instances: 1, serviceTime: 1ms, startUp: {readiness: 10s}, healthChecks: {every: 2s}}
clients: {probes: {kind: probe, target: web, every: 1s}}
controlPlane: kubernetes
repair: {liveness: {when: unhealthy, service: web, do: {restart: {takes: 5s}}}}
faults: [{isolate: nodes of batch, at: 10s, for: 60s}]`);
  expect(answered()).toBe(1);
});
