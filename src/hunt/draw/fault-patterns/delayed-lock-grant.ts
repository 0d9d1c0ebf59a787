/**
 * The lock falls free while the store's answers to a worker are late, and then the worker loses the store: what it hears last
 * may be that it has a lock which it can no longer keep.
 */
import type { FaultPattern } from '../fault-pattern.ts';
import { HOLDER } from '../plan-builder.ts';

export const delayedLockGrant: FaultPattern = {
  name: 'delayed-lock-grant',
  weight: 8,
  hints: { voters: [2, 3] },
  inject(builder, at) {
    const { draw, timing } = builder;
    const { timeout } = timing;
    const heir = builder.node();
    builder.fault(at, 'crash', [HOLDER], builder.mediumDelay());
    const free = at + draw.between(0.7 * timeout.max, 1.1 * timeout.max);
    const from = free - draw.between(timeout.min / 4, 3 * timeout.min);
    const cut = free + builder.mediumDelay();
    const late = draw.chance(0.5) ? { action: 'hold', by: draw.between(timeout.min / 8, 2 * timeout.min) } : undefined;
    const parameters = { messages: 'store/response', count: draw.between(1, 20), ...late };
    builder.fault(from, 'tamper', ['nodes of store', heir], cut - from, parameters);
    const span = timeout.max + builder.longDelay();
    builder.fault(cut, 'one-way-partition', [heir, 'nodes of store'], span);
    return cut + span;
  },
};
