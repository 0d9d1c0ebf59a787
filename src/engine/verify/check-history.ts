/**
 * Records the operations of a service's clients, and at the end of the run checks them key by key against the model of
 * a key-value store (linearizability: Herlihy & Wing, 1990). The problem is NP-complete, so the verdict may be unknown:
 * neither a violation nor a proof.
 */
import type { Micros } from '../../core/time.ts';
import type { Trace } from '../kernel/trace.ts';
import type { HistoryVerdict, ViolationSubject } from '../measure/result.ts';
import type { Operation } from './history/operation.ts';
import { pairOperations } from './history/pair-operations.ts';
import { recordHistory } from './history/record-history.ts';
import { checkLinearizability } from './linearizability/check-linearizability.ts';
import type { Model } from './linearizability/model.ts';
import { kv } from './linearizability/models/kv.ts';
import type { Refutation } from './linearizability/verdict.ts';

/** The default step limit of the search. It takes seconds, not minutes, and is the same on every machine. */
const STEPS = 20_000_000;
/** Configurations remembered for each key. */
const ENTRIES = 1_000_000;

export const LINEARIZABILITY = 'linearizability';

export interface CheckedHistory {
  readonly verdict: HistoryVerdict;
  /** Where it is not linearizable: when the operation was answered that fits no order, and why it does not. */
  readonly violation?: { readonly time: Micros; readonly detail: string; readonly about: ViolationSubject };
}

/** `service` undefined: whatever clients ask for. */
export function watchHistory(trace: Trace, service: string | undefined, steps = STEPS): () => CheckedHistory {
  const recorded = recordHistory(trace, service);
  return () => checkHistory(pairOperations(recorded()).operations, service, kv, steps);
}

export function checkHistory(
  operations: readonly Operation[],
  service: string | undefined,
  model: Model,
  steps = STEPS,
): CheckedHistory {
  const found = checkLinearizability(operations, model, { budget: { steps, entries: ENTRIES } });
  const verdict: HistoryVerdict = {
    service: service ?? '',
    verdict: found.verdict,
    operations: operations.length,
    ...(found.verdict === 'unknown' ? { undecided: `key ${found.partition}: out of ${found.reason}` } : {}),
  };
  if (found.verdict !== 'not-linearizable') return { verdict };
  const { last, partition } = found.counterexample;
  const time = last.times?.[1] ?? 0;
  return {
    verdict,
    violation: {
      time,
      detail: `${service === undefined ? '' : `${service}: `}${told(found.counterexample, model)}`,
      about: { keys: [partition] },
    },
  };
}

function told({ partition, operations, last, prefixes }: Refutation, model: Model): string {
  const what = `key ${partition}: ${model.describe(last)} cannot be linearized with the ${operations.length} operations begun by then`;
  const [longest] = prefixes;
  if (longest === undefined) return what;
  const { order, state } = longest;
  return `${what}; the longest valid order has ${order.length} of them, and leaves the key at ${state}`;
}
