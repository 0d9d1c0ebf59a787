/** On small histories the checker agrees with a search of all executions, in both directions. */
import { describe, expect, it } from 'vitest';
import { randomInteger, randomStream } from '../../../../src/core/random/random-stream.ts';
import type { HistoryEvent } from '../../../../src/engine/verify/history/history-event.ts';
import type { HistoryValue } from '../../../../src/engine/verify/history/history-value.ts';
import { checkIsolation } from '../../../../src/engine/verify/isolation/check-isolation.ts';
import type { TransactionKind } from '../../../../src/engine/verify/isolation/transaction-table.ts';
import { checkLinearizable } from '../../../../src/engine/verify/linearizability/check-linearizable.ts';
import { breadth } from '../../../full.ts';
import { type Definition, hasExecution } from './brute-force.ts';

type Step = [f: string, key: number, value: HistoryValue];

const HISTORIES = breadth({ ci: 600, full: 20_000 });

const DEFINITIONS: Readonly<Record<string, Definition>> = {
  'read-committed': { reads: 'committed' },
  'strong-session-read-committed': { reads: 'committed', order: 'process' },
  'strong-read-committed': { reads: 'committed', order: 'realtime' },
  'read-atomic': { reads: 'atomic' },
  'snapshot-isolation': { reads: 'snapshot' },
  'strong-session-snapshot-isolation': { reads: 'snapshot', order: 'process' },
  'strong-snapshot-isolation': { reads: 'snapshot', order: 'realtime' },
  'repeatable-read': { reads: 'latest' },
  serializable: { reads: 'latest' },
  'strong-session-serializable': { reads: 'latest', order: 'process' },
  'strict-serializable': { reads: 'latest', order: 'realtime' },
};

/** Transactions that ran in some order on states that may be stale, with some reads spoilt, and with unrelated times. */
function anyHistory(kind: TransactionKind, seed: number): HistoryEvent[] {
  const random = randomStream(seed, 'history');
  const below = (count: number): number => randomInteger(random, count);
  const [keys, noise] = [1 + below(4), [0, 0, 0.1, 0.5][below(4)]];
  const states: Record<number, HistoryValue>[] = [{}];
  const everHeld: [key: number, value: HistoryValue][] = [];
  const write = (state: Record<number, HistoryValue>, key: number, value: HistoryValue): void => {
    state[key] = kind === 'rw-register' ? value : [...((state[key] ?? []) as number[]), value];
    everHeld.push([key, state[key]]);
  };
  let written = 0;
  const transactions = Array.from({ length: 2 + below(5) }, () => {
    const view = { ...states[Math.max(0, states.length - 1 - below(3))] };
    const next = { ...states[states.length - 1] };
    const steps = Array.from({ length: 1 + below(4) }, (): Step => {
      const key = below(keys);
      if (random() < 0.5) return ['r', key, view[key] ?? null];
      written++;
      for (const state of [view, next]) write(state, key, written);
      return [kind === 'rw-register' ? 'w' : 'append', key, written];
    });
    const type = (['ok', 'info', 'fail'] as const)[Math.max(0, below(12) - 9)];
    if (type === 'ok' || random() < 0.5) states.push(next);
    return { steps, type };
  });
  for (const step of transactions.flatMap(({ steps }) => steps)) {
    const others = everHeld.filter(([key]) => key === step[1]);
    if (step[0] === 'r' && random() < noise) step[2] = others[below(others.length + 1)]?.[1] ?? null;
  }
  const events: HistoryEvent[] = [];
  const open = new Map<number, HistoryEvent>();
  while (transactions.length + open.size > 0) {
    const process = below(3);
    const completion = open.get(process);
    if (completion !== undefined) events.push(completion);
    if (open.delete(process) || transactions.length === 0) continue;
    const [{ steps, type }] = transactions.splice(below(Math.min(2, transactions.length)), 1);
    const value = steps.map(([f, key, each]) => [f, key, f === 'r' ? null : each]);
    events.push({ process, type: 'invoke', f: 'txn', value });
    open.set(process, { process, type, f: 'txn', value: type === 'ok' ? steps : value });
  }
  return events;
}

describe.each(['list-append', 'rw-register'] as const)('on %s histories the checker', (kind) => {
  const histories = Array.from({ length: HISTORIES }, (_, seed) => anyHistory(kind, seed)).filter((events) =>
    events.some(({ type }) => type === 'ok'),
  );
  const models = Object.keys(DEFINITIONS).filter((model) => kind === 'rw-register' || model !== 'read-atomic');

  it.each(models)('agrees with brute force about %s', (model) => {
    const counts = { holds: 0, violated: 0, unknown: 0 };
    for (const events of histories) {
      const { verdict, anomalies } = checkIsolation(events, model);
      counts[verdict]++;
      if (verdict !== (hasExecution(events, DEFINITIONS[model]) ? 'holds' : 'violated'))
        expect.fail(`${verdict}: ${JSON.stringify(events)}`);
      // An anomaly is named too harshly if a model that it is said to break has an execution.
      for (const broken of anomalies
        .flatMap(({ breaks }) => breaks)
        .filter((each) => each !== model && models.includes(each)))
        if (hasExecution(events, DEFINITIONS[broken])) expect.fail(`${broken} holds: ${JSON.stringify(events)}`);
      for (const cycle of anomalies.flatMap(({ cycles }) => cycles)) {
        const isClosed = cycle.every(({ to }, i) => to === cycle[(i + 1) % cycle.length].from);
        if (!isClosed || new Set(cycle.map(({ to }) => to)).size < cycle.length) expect.fail(JSON.stringify(cycle));
      }
    }
    expect(Math.min(counts.holds, counts.violated)).toBeGreaterThan(HISTORIES / 10);
  });

  it('agrees with the linearizability checker about strict-serializable', () => {
    for (const events of histories.slice(0, HISTORIES / 3)) {
      const { verdict } = checkLinearizable(events, 'multi-register', { nil: 'absent' }).verdict;
      expect(checkIsolation(events).verdict).toBe(verdict === 'linearizable' ? 'holds' : 'violated');
    }
  });
});
