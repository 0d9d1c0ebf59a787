/** What each shipped lab claims, against its runs. The pictures that their texts describe are tested in `report/pictures`. */

import { readdirSync, readFileSync } from 'node:fs';
import { runInThisContext } from 'node:vm';
import { describe, expect, it } from 'vitest';
import type { FileLog } from '../../src/algorithms/one-function/file-scope.ts';
import { ONE_FUNCTION_KINDS } from '../../src/algorithms/one-function/kinds.ts';
import { registerOneFunction, scriptOf } from '../../src/algorithms/one-function/source.ts';
import { getOrCreate } from '../../src/core/get-or-create.ts';
import { changeAt, clipFrames, tellingTime } from '../../src/playground/lab/clip/clip-frame.ts';
import { LabComparison, type LabRuns } from '../../src/playground/lab/lab-comparison.ts';
import { initialState } from '../../src/playground/lab/lab-state.ts';
import { readLab } from '../../src/playground/lab/read-lab.ts';
import { STARTERS } from '../../src/playground/lab/starters.ts';
import type { ComparedRun } from '../../src/simulation/compare/assemble-comparison.ts';
import '../../src/service-kinds/registry.ts';
import { breadth } from '../full.ts';

const LABS = new URL('../../scenarios/labs/', import.meta.url);
let registered = 0;
/** The tests of a lab share the runs of its built-in variants. */
const madeRuns = new Map<string, ComparedRun>();

/** `code`: the reader's algorithm, which becomes the last variant. `set`: the indices of the controls. */
function open(file: string, code?: string, set?: number[], log: FileLog = () => {}) {
  const source = { name: file, sha256: '', text: readFileSync(new URL(file, LABS), 'utf8') };
  const { problems, lab: read } = readLab(source);
  expect(problems).toEqual([]);
  const { spec } = read!;
  const name = code && `mine-${++registered}`;
  if (code && name) {
    const kind = ONE_FUNCTION_KINDS[spec.own!.functionName];
    registerOneFunction({ name, kind, factory: runInThisContext(scriptOf(code, kind.functionName)), log });
  }
  const lab = new LabComparison(source, spec, { ...initialState(spec), ...(set && { set }) }, name);
  const { keys, seeds } = lab.plan() as LabRuns;
  const runsOf = (variant: number, seedCount = seeds.length): ComparedRun[] =>
    seeds
      .slice(0, seedCount)
      .map((seed) =>
        getOrCreate(madeRuns, JSON.stringify([file, set, variant, keys[variant], seed]), () => lab.run(variant, seed)),
      );
  const meanOf = (metric: string, variant: number): number =>
    runsOf(variant).reduce((sum, run) => sum + run.metrics[metric], 0) / seeds.length;
  const means = (metric: string): number[] => keys.map((_, variant) => meanOf(metric, variant));
  const standing = (seedCount?: number): string | undefined =>
    lab.results(keys.flatMap((_, variant) => runsOf(variant, seedCount))).standing?.text;
  return { spec, lab, keys, seeds, meanOf, means, standing };
}

type Lab = ReturnType<typeof open>;

const loadsAt = ({ lab }: Lab, variant: number, seconds: number): number[] =>
  lab.clip(variant).views.flatMap((changes) => changeAt(changes, seconds * 1e6).value.parts[0]?.load ?? []);

/** By lab: the index of the choice that its runs support. */
const CHOICES: Record<string, (lab: Lab) => number> = {
  '1-slow-server.yaml'(lab) {
    const loads = [20, 25, 30, 35].map((seconds) => loadsAt(lab, 0, seconds).map((load) => Math.max(0, load - 1)));
    const all = loads.flat().reduce((sum, load) => sum + load);
    return all === 0 ? 2 : Number(loads.reduce((sum, [first]) => sum + first, 0) > 0.8 * all);
  },
  '2-two-choices.yaml'({ meanOf }) {
    const [one, two, all] = [0, 1, 3].map((variant) => meanOf('latency.users.call.p99', variant));
    return one - two > two - all ? 0 : 1;
  },
  '3-virtual-nodes.yaml'({ means }) {
    const [ratio] = means('load.web.peakToMean');
    return ratio > 2 ? 2 : Number(ratio > 1.12);
  },
  '4-raft-and-paxos.yaml'({ means }) {
    const [raft, paxos] = means('failover.mean');
    return Math.abs(raft / paxos - 1) < 0.1 ? 2 : Number(paxos < raft);
  },
  '5-election-timeouts.yaml'({ means }) {
    const shares = means('availability.requests');
    return shares.indexOf(Math.max(...shares));
  },
  '6-quorum-sizes.yaml': ({ means }) => means('stores.store.staleReads').indexOf(0),
  '7-autoscalers.yaml'({ lab }) {
    // The spike needs eight servers.
    const [cpu, queue] = [1, 2].map((variant) => {
      const ready = lab
        .clip(variant)
        .views.flatMap((all) => all.find(({ value }) => value.parts[0]?.state === 'ready') ?? []);
      return ready.map(({ time }) => time).sort((a, b) => a - b)[7];
    });
    return cpu === queue ? 2 : Number(queue < cpu);
  },
  '8-retry-storm.yaml'({ lab }) {
    const back = lab.clip(1).answered.find((time) => time > 15e6);
    return back === undefined ? 2 : Number(back > 16e6);
  },
};

/** By lab: a solution along the lines of its text. */
const SOLUTIONS: Record<string, string> = {
  '9-beat-the-balancers.yaml': `const known = {};
    export function pick(servers) {
      const costs = servers.map((server) => {
        const own = (known[server.name] ??= { ended: 0, seconds: 0.1 });
        if (server.ended > own.ended) own.seconds += 0.3 * (server.latency - own.seconds);
        own.ended = server.ended;
        own.seconds += 0.002 * (0.1 - own.seconds);
        return own.seconds * (server.inFlight + 1);
      });
      return costs.indexOf(Math.min(...costs));
    }`,
  '10-beat-the-autoscalers.yaml':
    'export const scale = (pool) => 1.15 * pool.rate + 1.3 + Math.max(0, pool.inFlight - pool.ready) / 10;',
  '11-beat-lru.yaml': `const earlier = new Map();
    export function evict(entries) {
      const reads = (entry) => entry.hits + (earlier.get(entry.key) ?? 0);
      const victim = entries.reduce((least, entry) => (reads(entry) < reads(least) ? entry : least));
      earlier.set(victim.key, reads(victim) + 1);
      return victim;
    }`,
};

it('every lab has a claim that is checked here', () => {
  expect([...Object.keys(CHOICES), ...Object.keys(SOLUTIONS), 'blank.yaml'].sort()).toEqual(readdirSync(LABS).sort());
});

it.each(Object.keys(CHOICES))('the runs of %s support its answer', (file) => {
  const lab = open(file);
  const { choices, answer } = lab.spec.prediction!;
  expect(choices[CHOICES[file](lab)]).toBe(answer);
});

it('the retry budget of 10 % allows no more than that', () => {
  expect(open('8-retry-storm.yaml').meanOf('pools.web.retryShare', 2)).toBeLessThan(0.1);
});

/** A run with the reader's eviction policy takes seconds. A starter gets a place only if its runs suffice to show that it is worse. */
const STARTER_SEEDS: Record<string, number | undefined> = { '11-beat-lru.yaml': breadth({ ci: 3, full: undefined }) };

it.each(Object.entries(SOLUTIONS))('%s is not won by its starter, but by following its text', (file, intended) => {
  const { code } = STARTERS[open(file).spec.own!.functionName];
  expect(code.trimEnd().split('\n').length).toBeLessThan(10);
  expect(open(file, code).standing(STARTER_SEEDS[file])).toMatch(/^Yours (is in place|has .* but does not meet)/);
  expect(open(file, intended).standing()).toMatch(/^Yours beats them all/);
});

/** Functions that measure nothing, but know the file and its first run. */
const TIMETABLES: readonly (readonly [file: string, code: string])[] = [
  [
    '9-beat-the-balancers.yaml',
    'export const pick = (all) => all.slice(3).reduce((a, b) => (b.inFlight < a.inFlight ? b : a));',
  ],
  ['10-beat-the-autoscalers.yaml', 'export const scale = ({ time }) => (time < 480 ? 14 : 5);'],
  ['10-beat-the-autoscalers.yaml', 'export const scale = ({ time }) => (time < 300 ? 14 : time < 780 ? 12 : 6);'],
];

it.each(TIMETABLES)('%s is not won by %s', (file, code) => {
  expect(open(file, code).standing()).toMatch(/^Yours (is in place|has .* but does not meet)/);
});

it('the popular keys of 11-beat-lru.yaml differ from seed to seed', () => {
  const popular = new Set<string>();
  const code = `let calls = 0;
    export function evict(entries) {
      if (++calls < 1000) return entries.reduce((a, b) => (b.hits < a.hits ? b : a));
      console.log(entries.reduce((a, b) => (b.hits > a.hits ? b : a)).key);
      throw new Error('The rest of the run is not needed.');
    }`;
  const { lab, keys, seeds } = open('11-beat-lru.yaml', code, undefined, (line) => popular.add(line()));
  for (const seed of seeds) expect(() => lab.run(keys.length - 1, seed)).toThrow('not needed');
  expect(popular.size).toBe(seeds.length);
});

describe('a clip', () => {
  it('shows the run that was measured', () => {
    const { lab, seeds } = open('1-slow-server.yaml');
    const { metrics } = lab.run(0, seeds[0]);
    const { failed, rejected } = lab.clip(0);
    expect(failed.length).toBe(metrics['availability.requests.failed']);
    expect(rejected.map(({ length }) => length > 0)).toEqual([true, false, false, false, false, false, false]);
  });

  it('gives both variants the same requests', () => {
    const { lab } = open('1-slow-server.yaml');
    const [first, last] = [0, 3].map((variant) => lab.clip(variant).hops.map(({ time }) => time));
    expect(first).toEqual(last);
  });

  it.each([0, 1, 2])('has a ring with setting %i of the servers, on which each key meets its server', (servers) => {
    const { layout, hops } = open('3-virtual-nodes.yaml', undefined, [servers, 0]).lab.clip(2);
    const { points } = layout.ring!;
    expect(points.length).toBe(400 * 2 ** servers);
    expect(
      hops.filter(({ turn = 2, to }) => (points.find((point) => point.turn >= turn) ?? points[0]).place !== to),
    ).toEqual([]);
  });

  it.each([0, 1])('has the votes that elect the next leader with protocol %i', (variant) => {
    const clip = open('4-raft-and-paxos.yaml').lab.clip(variant);
    const { votes, views } = clipFrames(clip, 1e5)(tellingTime([clip]));
    const leader = views.findIndex(({ power, parts }) => power === 'up' && parts[0]?.state === 'leader');
    const { term } = views[leader].parts[0];
    expect(votes).toMatchObject([
      { candidate: leader, term },
      { candidate: leader, term },
    ]);
  });

  it('has the entries and the hit rate of a cache', () => {
    const { lab, seeds } = open('11-beat-lru.yaml');
    const { entries, hits, misses } = lab.clip(1).cache!;
    expect(entries.length).toBe(100);
    expect(hits.length / (hits.length + misses.length)).toBeCloseTo(
      lab.run(1, seeds[0]).metrics['caches.cache.hitRate'],
      3,
    );
  });
});
