/** The part of linearizability that needs no search: the log order respects the real-time order of writes. */
import type { Invariant, Plugin } from 'fivenines';

export const realTimeOrder: Invariant = {
  name: 'real-time-order',
  statement: 'A write that starts after another was acknowledged comes after it in the log.',
  source: 'follows from linearizability',
  cost: 'always',
  of: 'logs',
  watch(trace, { report }) {
    /** For each service, in time order: the highest index that had been acknowledged by then. */
    const known = new Map<string, { readonly time: number; readonly index: number }[]>();
    trace.subscribe('operation', ({ time, type, service, client, invokedAt, position }) => {
      if (type !== 'ok' || position === undefined) return;
      const acknowledged = known.get(service) ?? [];
      known.set(service, acknowledged);
      const before = acknowledged.findLast((earlier) => earlier.time < invokedAt);
      const { index } = position;
      if (before !== undefined && index <= before.index) {
        report(time, `a write of ${client} stands at ${index}, though ${before.index} was acknowledged before it`);
      }
      if (index > (acknowledged.at(-1)?.index ?? 0)) acknowledged.push({ time, index });
    });
    return () => {};
  },
};

export default (({ registerInvariant }) => registerInvariant(realTimeOrder)) satisfies Plugin;
