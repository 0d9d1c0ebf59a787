/**
 * Sending a snapshot to a replica that asks for slots which are compacted: a chunk for each request. The replica that asks
 * keeps account; here only the snapshot is held on to, so that a later one does not take its place halfway.
 * It is released with the log behind it, since its last chunk may get lost.
 */

import type { ProcessId } from '../../environment.ts';
import { beginCatchUp } from '../catch-up.ts';
import { HEADER_BYTES, type Learn } from './messages.ts';
import type { Paxos } from './state.ts';

export function lendSnapshot({ state, environment, options }: Paxos, to: ProcessId, request: Learn): void {
  const { lent, ballot: term } = state;
  let snapshot = lent.get(to) ?? state.snapshot!;
  let { offset } = request;
  // A receiver that began the snapshot of the same slot with another sender gets only the rest, because both are equal.
  if (snapshot.index !== request.snapshot) {
    const isRepeated = lent.get(to) === state.snapshot;
    snapshot = state.snapshot!;
    offset = 0;
    if (!isRepeated)
      environment.observe({ type: 'snapshot', action: 'sent', index: snapshot.index, term: snapshot.origin, peer: to });
  }
  lent.set(to, snapshot);
  beginCatchUp(state.catchUps, to, snapshot.index, environment.now());
  const { index, origin, configurations, reserved, data, bytes: total } = snapshot;
  const length = Math.min(options.snapshotChunk, total - offset);
  const last = offset + length >= total;
  environment.send(
    to,
    {
      kind: 'multi-paxos/snapshot',
      term,
      index,
      origin,
      configurations,
      reserved,
      offset,
      length,
      total,
      data: last ? data : undefined,
      askedAt: request.askedAt,
    },
    HEADER_BYTES + length,
  );
}
