/** The keys `healthChecks.calls` and `startUp.calls` of a pool. Both are compiled into its `readinessCalls`. */

import type { ReadinessCall } from '../../../engine/service-runtime/egress.ts';
import { readinessCallsOf } from '../../../engine/service-runtime/registry.ts';
import { compileCalls } from '../../../scenario/compile/compile-calls.ts';
import type { ServiceContext } from '../../../scenario/compile/service-context.ts';
import { type KeyValues, Resolved } from '../../../scenario/decode/record.ts';
import type { CallDraft } from '../../../scenario/format/call-shape.ts';
import type { ServiceKinds } from '../../../scenario/print/print-call-policy.ts';
import { printCalls } from '../../../scenario/print/print-calls.ts';
import type { PoolDraft } from '../format/pool-shape.ts';
import type { PoolSpec, RoutingSpec } from '../pool.ts';

const MAKERS = ['healthChecks', 'startUp'] as const;

export const readinessDrafts = (draft: PoolDraft): CallDraft[] => MAKERS.flatMap((key) => draft[key]?.calls ?? []);

export const withoutCalls = <T extends { readonly calls?: unknown }>({ calls: _, ...rest }: T): Omit<T, 'calls'> =>
  rest;

export function compileReadinessCalls(draft: PoolDraft, context: ServiceContext): Pick<PoolSpec, 'readinessCalls'> {
  const readinessCalls = MAKERS.flatMap((madeBy) =>
    compileCalls(draft[madeBy]?.calls ?? [], context, draft.writable).map((call) => ({ ...call, madeBy })),
  );
  return readinessCalls.length === 0 ? {} : { readinessCalls };
}

/** The two keys with their calls, for `printRecord`. */
export function writtenReadiness(pool: PoolSpec, { healthChecks }: RoutingSpec, kinds: ServiceKinds): KeyValues {
  const callsOf = (madeBy: ReadinessCall['madeBy']): KeyValues => {
    const written = printCalls(readinessCallsOf(pool, madeBy), kinds);
    return written === undefined ? {} : { calls: new Resolved(written) };
  };
  return {
    healthChecks: healthChecks && { ...healthChecks, ...callsOf('healthChecks') },
    startUp: { ...pool.startUp, ...callsOf('startUp') },
  };
}
