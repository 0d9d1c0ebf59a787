/** Quorum replication on the simulator, call by call: n1 to n5, messages take a millisecond and are not repeated. */
import { describe, expect, it } from 'vitest';
import { quorum } from '../../../src/algorithms/replication/quorum/quorum.ts';
import { createRing } from '../../../src/algorithms/replication/quorum/ring.ts';
import type { Version } from '../../../src/algorithms/replication/quorum/versions.ts';
import { defaultValues } from '../../../src/core/parameters.ts';
import type { OperationObservation } from '../../../src/engine/kernel/observation.ts';
import type { RunResult } from '../../../src/engine/measure/result.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';

interface Play {
  readonly options?: string;
  readonly calls: readonly string[];
  readonly faults?: readonly string[];
  readonly nodes?: number;
  readonly duration?: string;
}

/** A key whose homes are n1, n2 and n3, of five. */
const KEY = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h', 'i', 'j', 'k', 'l'].find(
  (key) => createRing([0, 1, 2, 3, 4], 3).homes(key)[0] === 0,
) as string;

const scenarioOf = ({ options = '', calls, faults = [], nodes = 5, duration = '30s' }: Play): string => `name: quorum
duration: ${duration}
topology: {nodes: ${nodes}, links: {same-zone: {latency: 1ms}}}
services: {store: {kind: replicated-store, replication: quorum, transport: datagram, options: {${options}}}}
clients:
  app: {target: store, timeout: 2s, retry: none, operations: [${calls.map((call) => `{${call}}`).join(', ')}]}
faults: [${faults.map((fault) => `{${fault}}`).join(', ')}]
`;

/** What became of the calls, in order, and the figures of the run. */
function play(given: Play): { readonly answers: readonly unknown[]; readonly result: RunResult } {
  const parsed = parseScenario({ name: 'test', text: scenarioOf(given), sha256: '' }, { force: true });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  const ended: OperationObservation[] = [];
  const result = runScenario(parsed.scenario, 1, {
    watch: (trace) =>
      trace.subscribe('operation', (operation) => {
        if (operation.type !== 'invoke') ended.push(operation);
      }),
  }) as RunResult;
  ended.sort((a, b) => a.invokedAt - b.invokedAt);
  return {
    answers: ended.map(({ type, f, value }) => (type === 'ok' ? (f === 'read' ? value : 'ok') : type)),
    result,
  };
}

const write = (at: string, value: number, via: string): string =>
  `at: ${at}, write: ${KEY}, value: ${value}, via: ${via}`;
const read = (at: string, via: string): string => `at: ${at}, read: ${KEY}, via: ${via}`;
const remove = (at: string, via: string): string => `at: ${at}, delete: ${KEY}, via: ${via}`;
/** Only what a test is about brings copies up to date. */
const ALONE = 'readRepair: false, antiEntropyInterval: 0s';

describe('a quorum store', () => {
  it('answers at every replica what was written at another', () => {
    const calls = [write('1s', 1, 'n1'), ...[1, 2, 3, 4, 5].map((n) => read(`${n + 1}s`, `n${n}`))];
    expect(play({ calls }).answers).toEqual(['ok', 1, 1, 1, 1, 1]);
  });

  it('writes past a replica that is away, and hands it its copy on when it is back', () => {
    const calls = [write('2s', 1, 'n1'), read('10s', 'n3')];
    const faults = ['crash: n3, at: 1s, for: 4s'];
    const all = 'writeQuorum: 3, readQuorum: 1';
    expect(play({ options: `${all}, ${ALONE}`, calls, faults }).answers).toEqual(['ok', 1]);
    expect(play({ options: `${all}, ${ALONE}, handoff: strict`, calls, faults }).answers).toEqual(['info', 1]);
    expect(play({ options: `${all}, ${ALONE}, handoff: off`, calls, faults }).answers).toEqual(['info', null]);
  });

  it('repairs what a read finds to be old, or else when replicas compare', () => {
    const calls = [write('2s', 1, 'n1'), read('10s', 'n3'), read('11s', 'n3')];
    const faults = ['crash: n3, at: 1s, for: 4s'];
    const options = 'readQuorum: 1, handoff: off';
    expect(play({ options: `${options}, antiEntropyInterval: 0s`, calls, faults }).answers).toEqual(['ok', null, 1]);
    expect(play({ options: `${options}, ${ALONE}`, calls, faults }).answers).toEqual(['ok', null, null]);
    const compared = `${options}, readRepair: false, antiEntropyInterval: 1s`;
    expect(play({ options: compared, calls, faults }).answers).toEqual(['ok', 1, 1]);
  });

  it('lets the later clock win, and so loses a write; siblings do not', () => {
    const calls = [write('2s', 1, 'n1'), write('3s', 2, 'n2'), read('4s', 'n3')];
    const faults = ['clock-skew: n2, by: -10s, at: 1s, for: 28s'];
    const wins = play({ calls, faults });
    expect(wins.answers).toEqual(['ok', 'ok', 1]);
    expect(wins.result.stores?.store).toMatchObject({ lostWrites: 1, staleReads: 1, versionsBehind: 1 });
    expect(wins.result.stores?.store.secondsBehind).toBeCloseTo(1, 1);
    const siblings = play({ options: 'conflicts: siblings', calls, faults });
    expect(siblings.answers).toEqual(['ok', 'ok', 2]);
    expect(siblings.result.stores?.store).toMatchObject({ lostWrites: 0, staleReads: 0 });
  });

  it('keeps both of two writes that did not know of each other, until the next', () => {
    const options = 'conflicts: siblings, writeQuorum: 1, readQuorum: 1, handoff: strict';
    const calls = [
      ...[write('2s', 1, 'n1'), write('2s', 2, 'n2'), read('10s', 'n3')],
      ...[`at: 11s, append: ${KEY}, value: 3, via: n4`, read('12s', 'n1'), write('13s', 4, 'n2'), read('14s', 'n3')],
    ];
    const { answers } = play({ options, calls });
    expect(answers[2]).toHaveLength(2);
    expect(answers.slice(3)).toEqual(['ok', expect.arrayContaining([1, 2, 3]), 'ok', 4]);
  });

  it('has on its disks what it acknowledged, also after the log began anew', () => {
    const keys = Array.from({ length: 30 }, (_, i) => `k${i}`);
    const calls = [
      ...keys.map((key, i) => `at: ${2 + i / 100}s, write: ${key}, value: ${i}`),
      ...keys.map((key, i) => `at: ${10 + i / 100}s, read: ${key}`),
    ];
    const { answers } = play({
      options: 'compactEvery: 5',
      calls,
      faults: ['crash: n1 and n2 and n3 and n4 and n5, at: 5s, for: 1s'],
    });
    expect(answers.slice(30)).toEqual(keys.map((_, i) => i));
  });

  it('fills a replaced disk from the others', () => {
    const calls = [write('1s', 1, 'n1'), read('20s', 'n3')];
    const options = 'readQuorum: 1, readRepair: false, antiEntropyInterval: 1s';
    expect(play({ options, calls, faults: ['wipe: n3, at: 5s, for: 1s'] }).answers).toEqual(['ok', 1]);
  });
});

describe('the options that follow Cassandra', () => {
  it('stores no hints for a replica that has been away for longer than the hint window', () => {
    // The first read shows n1 that n3 is away.
    const delivered = (at: string, options: string): unknown =>
      play({ options, calls: [read('2s', 'n1'), write(at, 1, 'n1'), read('20s', 'n3')], faults }).answers.at(-1);
    const faults = ['crash: n3, at: 1s, for: 10s'];
    for (const handoff of ['strict', 'sloppy']) {
      const options = `readQuorum: 1, handoff: ${handoff}, ${ALONE}`;
      expect(delivered('9s', options)).toBe(1);
      expect(delivered('4s', `${options}, hintWindow: 5s`)).toBe(1);
      expect(delivered('9s', `${options}, hintWindow: 5s`)).toBeNull();
    }
  });

  it('keeps quorum reads monotonic with a blocking read repair', () => {
    // The write reaches n1 only, and so do repairs until 6 s. The read at n1 finds it; the next read cannot ask n1.
    const calls = [write('1s', 1, 'n1'), read('3s', 'n1'), read('5.6s', 'n3'), read('8s', 'n1'), read('9.5s', 'n3')];
    const faults = [
      'tamper: n1, messages: quorum/write, count: 100, at: 0s, for: 6s',
      'partition: [n1, n2 and n3], at: 5.5s, for: 1s',
      'partition: [n1, n2 and n3], at: 9s, for: 5s',
    ];
    const options = 'handoff: off, antiEntropyInterval: 0s';
    expect(play({ options, calls, faults }).answers).toEqual(['info', 1, null, 1, 1]);
    const blocking = play({ options: `${options}, blockingReadRepair: true`, calls, faults });
    expect(blocking.answers).toEqual(['info', 'fail', null, 1, 1]);
  });
});

describe('deletions in a quorum store', () => {
  const calls = [write('2s', 1, 'n1'), remove('5s', 'n1'), read('55s', 'n1'), read('56s', 'n3')];
  const away = (until: number): string => `crash: n3, at: 4s, for: ${until - 4}s`;
  const grace = 'tombstoneGrace: 20s, readQuorum: 1, readRepair: false';

  it('reach who was away within the grace time, by whichever way', () => {
    for (const way of ['handoff: off, antiEntropyInterval: 1s', 'antiEntropyInterval: 0s']) {
      const { answers, result } = play({ options: `${grace}, ${way}`, calls, faults: [away(15)], duration: '1min' });
      expect(answers).toEqual(['ok', 'ok', null, null]);
      expect(result.stores?.store.lostWrites).toBe(0);
    }
  });

  it('are undone by who was away for longer', () => {
    const options = `${grace}, antiEntropyInterval: 1s`;
    const { answers, result } = play({ options, calls, faults: [away(40)], duration: '1min' });
    expect(answers).toEqual(['ok', 'ok', 1, 1]);
    expect(result.stores?.store.lostWrites).toBe(1);
  });

  it('are not undone by a hint that has grown as old as their marks', () => {
    // n4 keeps the write for n3. When n3 is back, all others have forgotten the deletion.
    const hinted = [write('5s', 1, 'n1'), remove('10s', 'n1'), read('55s', 'n1'), read('56s', 'n3')];
    const faults = ['crash: n3, at: 4s, for: 36s', 'pause: n4, at: 9s, for: 31s'];
    const options = `${grace}, antiEntropyInterval: 1s`;
    const { answers } = play({ options, calls: hinted, faults, duration: '1min' });
    expect(answers).toEqual(['ok', 'ok', null, null]);
  });
});

describe('copies that hear each other', () => {
  const options = defaultValues(quorum.options, { antiEntropyInterval: 1e6 });
  const version = (time: number, value: number | null = time) => {
    return { writer: 1, time, value, deleted: value === null, bytes: 8 };
  };
  /** Replicas n1 to n5, which hold these versions of `KEY`; undefined for one that does not run. */
  const disputed = (held: readonly (readonly Version[] | undefined)[], hear = (_: number, __: number) => true) =>
    quorum.disputed?.(
      options,
      held.map((versions) => versions && { state: { copies: { held: new Map([[KEY, versions]]) } } }),
      hear,
    );

  it('must be equal where they keep a key', () => {
    const [old, now] = [[version(1)], [version(2)]];
    expect(disputed([now, now, now, old, []])).toBeUndefined();
    expect(disputed([now, now, old, [], []])).toEqual({ key: KEY, between: [0, 2] });
    expect(disputed([now, now, undefined, [], []])).toBeUndefined();
    expect(disputed([now, old, old, [], []], (a) => a !== 0)).toBeUndefined();
  });

  it('may collect the marks of deletions at different times', () => {
    expect(disputed([[version(2, null)], [], [], [], []])).toBeUndefined();
  });

  it('have time to compare with each other, or need not be equal', () => {
    expect(quorum.equalWithin?.(options, 5)).toBeGreaterThanOrEqual(2 * 4 * 1e6);
    expect(quorum.equalWithin?.({ ...options, antiEntropyInterval: 0 }, 5)).toBe(Number.POSITIVE_INFINITY);
  });
});

describe('what cannot work', () => {
  const problemsOf = (options: string, call: string, nodes = 5): string[] => {
    const parsed = parseScenario({ name: 'test', text: scenarioOf({ options, calls: [call], nodes }), sha256: '' });
    return parsed.ok ? [] : parsed.problems.map(({ message, expected }) => `${message}; ${expected}`);
  };

  it.each([
    ['copies: 4', 3, /not enough replicas for 4 copies.*at most 3/],
    ['readQuorum: 4', 5, /readQuorum waits for more replicas than keep a key; at most 3/],
    ['writeQuorum: 2, copies: 1, readQuorum: 1', 5, /writeQuorum waits for more replicas than keep a key/],
  ])('is refused: %s', (options, nodes, message) => {
    expect(problemsOf(options, 'at: 1s, read: k', nodes)).toEqual([expect.stringMatching(message)]);
  });

  it('are commands that need an order', () => {
    expect(problemsOf('', 'at: 1s, cas: k, value: 1')).toEqual([expect.stringContaining('does not support cas')]);
    expect(problemsOf('', 'at: 1s, append: k')).toEqual([expect.stringContaining('does not support append')]);
    expect(problemsOf('conflicts: siblings', 'at: 1s, append: k')).toEqual([]);
  });
});
