/** Releases in which old and new servers stand side by side, on a pool that nobody calls unless a test does. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { constantSpec } from '../../../../src/core/distributions/distribution.ts';
import { MILLISECOND, MINUTE, SECOND } from '../../../../src/core/time.ts';
import type { GuidedRelease, ReleaseStrategy } from '../../../../src/service-kinds/pool/releases/release.ts';
import { fencepostsOf } from '../../../../src/service-kinds/pool/releases/rolling-update.ts';
import { openClient, poolScenario, poolSpec, watched } from '../pool-world.ts';
import { type ServerWorld, serverWorld } from '../server-world.ts';

const READY_AFTER = 10;

const release = (strategy: ReleaseStrategy, changes: Partial<GuidedRelease> = {}): GuidedRelease => ({
  at: 100 * MILLISECOND,
  strategy,
  minReady: 0,
  progressDeadline: MINUTE,
  preStop: 0,
  ...changes,
});

const rolling = (surge: number, unavailable: number): ReleaseStrategy => ({
  kind: 'rolling',
  surge: { value: surge },
  unavailable: { value: unavailable },
});

function releasedWorld(servers: number, releases: readonly GuidedRelease[], initial = servers): ServerWorld {
  const startUp = { readiness: constantSpec(READY_AFTER * MILLISECOND), length: 0, slowdown: 0 };
  return serverWorld({ startUp, releases, initial }, { servers });
}

interface Seen {
  readonly ready: readonly number[];
  readonly present: readonly number[];
  readonly steps: readonly string[];
}

/** How many servers there were after each instant from `from` ms on, those on their way out left out, and what releases said. */
function follow(w: ServerWorld, from: number): Seen {
  const [ready, present, steps]: [number[], number[], string[]] = [[], [], []];
  const phases = new Map<string, string>();
  let at = -1;
  const count = (...wanted: string[]): number => [...phases.values()].filter((phase) => wanted.includes(phase)).length;
  w.trace.subscribe('instance', ({ time, node, second, change }) => {
    if (time > at && at >= from * MILLISECOND) {
      ready.push(count('ready'));
      present.push(count('ready', 'started'));
    }
    at = time;
    phases.set(`${node}/${second}`, change);
  });
  w.trace.subscribe('release', ({ time, change }) => void steps.push(`${time / MILLISECOND} ${change}`));
  return { ready, present, steps };
}

describe('a rolling release with surge', () => {
  it('keeps to its limits, and takes as long as the formula says', () => {
    const limits = fc.record({ servers: fc.integer({ min: 1, max: 12 }), surge: fc.nat(5), unavailable: fc.nat(5) });
    fc.assert(
      fc.property(limits, ({ servers, ...written }) => {
        const strategy = rolling(written.surge, Math.min(written.unavailable, servers));
        if (strategy.kind !== 'rolling') return;
        const posts = fencepostsOf(strategy, servers);
        const w = releasedWorld(servers, [release(strategy)]);
        const seen = follow(w, 50);
        w.until(1000);
        expect(Math.min(...seen.ready)).toBeGreaterThanOrEqual(servers - posts.unavailable);
        expect(Math.max(...seen.present)).toBeLessThanOrEqual(servers + posts.surge);
        const waves = Math.ceil(servers / Math.min(servers, posts.surge + posts.unavailable));
        expect(seen.steps).toEqual(['100 begun', `${100 + waves * READY_AFTER} done`]);
      }),
      { seed: 1, numRuns: 60 },
    );
  });

  it('counts a server once it has been ready for long enough', () => {
    const w = releasedWorld(3, [release(rolling(1, 0), { minReady: 5 * MILLISECOND })]);
    const { steps } = follow(w, 50);
    w.until(1000);
    expect(steps).toEqual(['100 begun', '145 done']);
  });

  it('goes on while the pool is scaled, and over a machine that has crashed', () => {
    const w = releasedWorld(5, [release(rolling(1, 0))], 3);
    const { steps } = follow(w, 50);
    w.when(105, () => w.pool.start(3));
    w.when(106, () => w.pool.drainAndStop(0));
    w.when(107, () => w.cluster.crash(1));
    w.when(300, () => w.cluster.restart(1));
    w.until(1000);
    expect(steps.at(-1)).toMatch(/done$/);
    expect([0, 1, 2, 3, 4].map((machine) => w.pool.state(machine))).toEqual(['off', 'ready', 'ready', 'ready', 'off']);
    expect(w.pool.servers.filter((_, server) => w.pool.listed(server))).toHaveLength(3);
  });

  it('says that it is stalled when nothing new gets ready in time', () => {
    const w = releasedWorld(2, [release(rolling(1, 0), { progressDeadline: 5 * MILLISECOND })]);
    const { steps } = follow(w, 50);
    w.until(1000);
    expect(steps).toEqual(['100 begun', '105 stalled', '115 stalled', '120 done']);
  });
});

describe('a blue-green release', () => {
  it('switches all servers at once, and stops the old ones after a while', () => {
    const w = releasedWorld(3, [release({ kind: 'blue-green', keep: 50 * MILLISECOND })]);
    const { steps, present } = follow(w, 50);
    const listed = (): number[] => w.pool.servers.flatMap((_, server) => (w.pool.listed(server) ? [server] : []));
    const lists: number[][] = [];
    for (const at of [109, 111, 170]) w.when(at, () => void lists.push(listed()));
    w.until(1000);
    expect(steps).toEqual(['100 begun', '110 switched', '160 done']);
    expect(lists).toEqual([
      [0, 1, 2],
      [3, 4, 5],
      [3, 4, 5],
    ]);
    expect(Math.max(...present)).toBe(6);
  });
});

describe('an analysis', () => {
  const alert = {
    name: 'errors',
    rule: 'expr',
    options: { expr: 'errors > 1%', window: 5 * SECOND },
    for: 0,
    keepFiringFor: 0,
    severity: 'page',
  } as const;
  const limits = { surge: { value: 1 }, unavailable: { value: 0 } };
  const strategies: Readonly<Record<ReleaseStrategy['kind'], ReleaseStrategy>> = {
    rolling: { kind: 'rolling', ...limits },
    'blue-green': { kind: 'blue-green', keep: MINUTE },
    canary: { kind: 'canary', steps: [{ share: 0.1, for: 30 * SECOND }], ...limits },
  };
  const bad = { errors: 0.5, load: 0, after: 0, keys: 1 };

  const run = (strategy: ReleaseStrategy, defect: GuidedRelease['bad']) => {
    const analysis = { every: SECOND, objective: 0.999, alerts: [alert] };
    const startUp = { readiness: constantSpec(5 * SECOND), length: 0, slowdown: 0 };
    const releases = [
      release(strategy, { at: 10 * SECOND, analysis, ...(defect === undefined ? {} : { bad: defect }) }),
    ];
    const simulation = watched(
      poolScenario({ pools: [poolSpec(4, { startUp, releases })], clients: [openClient(100)], seconds: 150 }),
      ['release', 'attempt'],
    );
    simulation.kernel.run(150 * SECOND);
    const failures = simulation.of('attempt').filter(({ outcome }) => outcome === 'failed');
    return { changes: simulation.of('release').map(({ change }) => change), failures };
  };

  it.each(Object.keys(strategies) as ReleaseStrategy['kind'][])('rolls back a bad release: %s', (kind) => {
    const { changes, failures } = run(strategies[kind], bad);
    expect(changes.slice(-2)).toEqual(['failed', 'rolled-back']);
    expect(failures.length).toBeGreaterThan(0);
    // Long before the end.
    expect(Math.max(...failures.map(({ time }) => time))).toBeLessThan(60 * SECOND);
  });

  it('promotes a good one', () => {
    expect(run(strategies.canary, undefined)).toEqual({ changes: ['begun', 'step', 'done'], failures: [] });
  });

  it('sees nothing of what shows only later, or under a load that there is not', () => {
    expect(run(strategies.canary, { ...bad, after: 100 * SECOND }).changes).toEqual(['begun', 'step', 'done']);
    expect(run(strategies.canary, { ...bad, load: 1000 }).failures).toEqual([]);
  });

  it('may concern some keys only, and then always the same', () => {
    const { failures } = run(strategies.rolling, { ...bad, errors: 1, keys: 0.02 });
    const keys = new Set(failures.map(({ key }) => key));
    expect(keys.size).toBeGreaterThan(0);
    // Binomial: 1000 keys, of which 20 are concerned on average; 45 is more than five standard deviations above.
    expect(keys.size).toBeLessThan(45);
  });
});
