/** Each level of the test database, and each anomaly planted in a correct history, gets the right verdict under every model. */
import { describe, expect, it } from 'vitest';
import { checkIsolation, type TransactionEvent } from '../../../../src/engine/verify/isolation/check-isolation.ts';
import { judgeTransactions } from '../../../../src/engine/verify/isolation/judge-transactions.ts';
import { ISOLATION_MODEL_NAMES } from '../../../../src/engine/verify/isolation/models.ts';
import { readTransactionEvents } from '../../../../src/engine/verify/isolation/read-transactions.ts';
import { breadth } from '../../../full.ts';
import { type Level, runDatabase } from './database.ts';
import { historyOf } from './history.ts';

const [RU, RC, RA, CS, SI, RR, SER] = [
  'read-uncommitted',
  'read-committed',
  'read-atomic',
  'cursor-stability',
  'snapshot-isolation',
  'repeatable-read',
  'serializable',
];
const session = (model: string): string => `strong-session-${model}`;
const strong = (model: string): string => (model === SER ? 'strict-serializable' : `strong-${model}`);

/** The models that each model implies directly, after Elle. */
const IMPLIED: Readonly<Record<string, readonly string[]>> = {
  [RC]: [RU],
  [RA]: [RC],
  [CS]: [RC],
  [SI]: [RA, CS],
  [RR]: [RA, CS],
  [SER]: [SI, RR],
  ...Object.fromEntries(
    [RU, RC, SI, SER].flatMap((model, i, all) => [
      [session(model), [model, ...all.slice(0, i).map(session)]],
      [strong(model), [session(model), ...all.slice(0, i).map(strong)]],
    ]),
  ),
};
const implies = (a: string, b: string): boolean => a === b || (IMPLIED[a] ?? []).some((each) => implies(each, b));

const verdictsOf = (events: readonly TransactionEvent[]) =>
  ISOLATION_MODEL_NAMES.map((model) => `${model} ${checkIsolation(events, model).verdict}`);
const verdictsIf = (holds: (model: string) => boolean) =>
  ISOLATION_MODEL_NAMES.map((model) => `${model} ${holds(model) ? 'holds' : 'violated'}`);

const SERIALIZABLE: Level = { reads: 'snapshot', validates: 'all' };

/** With the strongest models that hold. */
const LEVELS: readonly [string, Level, string[]][] = [
  ['no isolation', { reads: 'latest', validates: 'none', isLockFree: true }, []],
  ['read uncommitted', { reads: 'dirty', validates: 'none' }, [strong(RU)]],
  ['read committed', { reads: 'latest', validates: 'none' }, [strong(RC)]],
  ['cursor stability', { reads: 'latest', validates: 'writes' }, [strong(RC), CS]],
  ['strong snapshot isolation', { reads: 'snapshot', validates: 'writes' }, [strong(SI)]],
  [
    'session snapshot isolation',
    { reads: 'snapshot', validates: 'writes', staleness: 'session' },
    [session(SI), strong(RC)],
  ],
  ['snapshot isolation', { reads: 'snapshot', validates: 'writes', staleness: 'any' }, [SI, strong(RC)]],
  ['strict serializability', SERIALIZABLE, [strong(SER)]],
  ['session serializability', { ...SERIALIZABLE, staleness: 'session' }, [session(SER), strong(RC)]],
  ['serializability', { ...SERIALIZABLE, staleness: 'any' }, [SER, strong(RC)]],
];

describe.each(['list-append', 'rw-register'] as const)('a %s database', (kind) => {
  const seeds = breadth({ ci: [1], full: [1, 2, 3, 4, 5, 6, 7, 8] });
  it.each(LEVELS)('with %s satisfies exactly the models that this implies', (_, level, strongest) => {
    for (const seed of seeds) {
      // Registers show G0 only if two transactions read and overwrite each other's writes, which is rare with several keys.
      const events = runDatabase(level, { kind, count: 3000, seed, keys: level.isLockFree ? 1 : 4 });
      expect(verdictsOf(events)).toEqual(verdictsIf((model) => strongest.some((each) => implies(each, model))));
    }
  });
});

/** The anomaly, a history with it, the weakest models that it breaks, and other models that this history breaks. */
const PLANTED: readonly [string, string, string[], string[]?][] = [
  ['garbage-read', 'ax1 | rx=[1,7]', [RU]],
  ['garbage-read', 'wx2; rx=3', [RU]],
  ['duplicate-elements', 'ax1 | rx=[1,1]', [RU]],
  ['G0', 'ax1 ay1 | ax2 ay2 | rx=[1,2] ry=[2,1]', [RU]],
  ['G0', 'ax1 ax3 | ax2 | rx=[1,2,3]', [RU]],
  ['G0', 'wx1 rx=1 rx=10 wx2 wx3 | rx=1 wx10 rx=3 wx11', [RU]],
  ['G1a', 'fail ax1 | rx=[1]', [RC]],
  ['G1a', 'fail wx1 | rx=1', [RC]],
  ['dirty-update', 'fail ax1 | ax2 | rx=[1,2]', [RC]],
  ['G1b', 'ax1 ax2 | rx=[1]', [RC]],
  ['G1b', 'wx1 wx2 | rx=1', [RC]],
  ['future-read', 'rx=[1] ax1', [RC]],
  ['future-read', 'rx=1 wx1', [RC]],
  ['incompatible-order', 'ax1 | ax2 | rx=[1] | rx=[2]', [RC]],
  ['incompatible-order', 'ax1 ax2 | ax3 | rx=[2,1,3]', [RC]],
  ['G1c', 'ax1 ry=[1] | ay1 rx=[1]', [RC]],
  ['G1c', 'wx1 ry=1 | wy1 rx=1', [RC]],
  ['internal', 'ax1 rx=[]', [RA]],
  ['internal', 'wx1 | rx=null rx=1', [RA]],
  ['fractured-read', 'ax1 ay1 | rx=[1] ry=[]', [RA]],
  ['fractured-read', 'wx1 wy1 | wx2 wy2 | rx=1 ry=2', [RA]],
  ['lost-update', 'rx=[] ax1 | rx=[] ax2', [CS]],
  ['lost-update', 'wx1; rx=1 wx2 | rx=1 wx3', [CS]],
  ['G-single', 'ax1 | rx=[1] ay1 | ry=[1] rx=[]', [SI, RR]],
  ['G-single', 'wx1 wy1 | wx2 wy2 | rx=1 ry=2', [SI, RR], [RA]],
  ['G-nonadjacent', 'ax1 | ay1 | rx=[1] ry=[] | rx=[] ry=[1]', [SI, RR]],
  ['G-nonadjacent', 'wx1 | wy1 | rx=1 ry=null | rx=null ry=1', [SI, RR]],
  ['G2-item', 'rx=[] ay1 | ry=[] ax1', [RR]],
  ['G2-item', 'rx=null wy1 | ry=null wx1', [RR]],
  ['G0-process', 'ax1; ax2; p1 rx=[2,1]', [session(RU)]],
  ['G1c-process', 'rx=1; wx1', [session(RC)]],
  ['G-single-process', 'ax1; rx=[]', [session(SI)]],
  ['G-single-process', 'wx1; wx2; rx=1', [session(SI)]],
  ['G0-realtime', 'ax1; p1 ax2; p2 rx=[2,1]', [strong(RU)]],
  ['G1c-realtime', 'rx=[1]; p1 info ax1', [strong(RC)]],
  ['G-single-realtime', 'ax1; p1 rx=[]', [strong(SI)]],
  ['G-single-realtime', 'wx1; p1 wx2; p2 rx=1', [strong(SI)]],
];

describe('a planted anomaly', () => {
  const correct = (kind: 'list-append' | 'rw-register') =>
    runDatabase(SERIALIZABLE, { kind, count: 60, seed: 1 }).map((event) => ({
      ...event,
      process: event.process + 100,
    }));

  it.each(PLANTED)('%s in "%s" breaks its models and those that imply them', (type, script, breaks, others = []) => {
    const events: TransactionEvent[] = correct(/\[|\ba[xy]/.test(script) ? 'list-append' : 'rw-register');
    events.splice(60, 0, ...historyOf(script));
    expect(verdictsOf(events)).toEqual(
      verdictsIf((model) => ![...breaks, ...others].some((each) => implies(model, each))),
    );
    expect(checkIsolation(events, breaks[0]).anomalies).toContainEqual(expect.objectContaining({ type, breaks }));
  });

  it.each([
    ['G2-item-process', 'rx=[] ay1 | ax1; p1 ry=[]', session(SER), session(SI)],
    ['G2-item-realtime', 'rx=[] ay1 | ax1; p2 ry=[]', strong(SER), strong(SI)],
  ])('%s needs a transaction that spans two others', (type, script, broken, kept) => {
    const [slow, ...others] = historyOf(script);
    const events = [slow, ...others.toSpliced(1, 1), others[1]];
    expect(checkIsolation(events, broken).anomalies).toMatchObject([{ type, breaks: [broken] }]);
    expect(checkIsolation(events, kept).verdict).toBe('holds');
  });
});

describe('the checker', () => {
  it.each([
    ['a transaction that writes a key twice', 'rx=null wx1 rx=1 wx2; rx=2'],
    ['a write of unknown outcome that takes effect late', 'info ax1; p1 rx=[]; p1 ax2; p1 rx=[2,1]'],
    ['a write of unknown outcome that never takes effect', 'info ax1 ay1; p1 rx=[] ry=[]'],
    ['any reads of aborted transactions and of those of unknown outcome', 'fail rx=[9] | info rx=[8] ay1; p2 ry=[1]'],
    ['many readers of a list that several transactions then append to', 'rx=[] | rx=[] | rx=[] ax1 | ax2 | ax3 | ax4'],
  ])('accepts %s', (_, script) => {
    expect(verdictsOf(historyOf(script))).toEqual(verdictsIf(() => true));
  });

  it('cannot decide a history without a committed transaction', () => {
    expect(checkIsolation(historyOf('fail ax1 | info ax2'), RU)).toMatchObject({
      verdict: 'unknown',
      notes: [expect.stringMatching(/^No transaction committed/)],
    });
  });

  it('tries both orders of appends that no read shows', () => {
    const [anomaly] = checkIsolation(historyOf('rx=[] ay1 az1 | ry=[] ax1 az2'), SI).anomalies;
    expect(anomaly).toMatchObject({ type: 'G-single', cycles: [expect.any(Array), expect.any(Array)] });
  });

  it('does not say that a model holds while the order of writes is undecided', () => {
    const { table } = readTransactionEvents(historyOf('wx1; wx2; rx=1'));
    expect(judgeTransactions(table, ['strict-serializable'], 0).verdict).toBe('unknown');
  });

  it('shows the shortest cycle, and not the first', () => {
    const ring = 'aa1 rd=[1] | ab1 ra=[1] | ac1 rb=[1] | ad1 rc=[1]';
    const { anomalies } = checkIsolation(historyOf(`${ring} | ax1 rz=[1] | ay1 rx=[1] | az1 ry=[1]`), RC);
    expect(anomalies[0].cycles[0].map(({ explanation }) => explanation)).toEqual([
      'T6 read x = [1], with the 1 that T5 appended.',
      'T7 read y = [1], with the 1 that T6 appended.',
      'T5 read z = [1], with the 1 that T7 appended.',
    ]);
  });

  it('finds a cycle through 20,000 transactions without recursion', () => {
    const count = 20_000;
    const events = Array.from(
      { length: count },
      (_, i): TransactionEvent => ({
        type: 'ok',
        value: [
          ['w', i, 1],
          ['r', (i + 1) % count, 1],
        ],
      }),
    );
    expect(checkIsolation(events, RC).anomalies[0].cycles[0]).toHaveLength(count);
  });
});
