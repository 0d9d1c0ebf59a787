/** `verify`: what runs are checked for, beyond the invariants that are always on. */

import { quantity } from '../decode/quantity.ts';
import { optional, record, required, withDefault } from '../decode/record.ts';
import { truth } from '../decode/scalars.ts';
import { type Decoded, located } from '../decode/shape.ts';
import { DEFAULTS } from '../defaults.ts';

const liveness = record('{after: 5s, within: 3s}', {
  after: required(
    quantity('duration'),
    'the time by which all faults have healed, counted from the end of the warm-up',
  ),
  within: required(
    quantity('duration', { above: 0 }),
    'the time after `after` within which a leader must be elected, a write acknowledged, and all replicas caught up',
  ),
});

export const verifyShape = record('checks such as {logs: true, linearizability: true}', {
  logs: withDefault(
    truth,
    DEFAULTS.verifyLogs,
    'also check the invariants that inspect every log entry, or every lookup of a cache',
  ),
  linearizability: withDefault(
    truth,
    DEFAULTS.verifyLinearizability,
    'check that the history of all clients is linearizable for a key-value store',
  ),
  liveness: optional(
    located(liveness),
    'check that after the faults have healed a leader is elected, each kind of call and every admin operation ' +
      'completes, and all replicas catch up',
  ),
  steadyLeader: optional(
    truth,
    'check that no replica suspects the leader or is evicted before the first fault; use it when latencies are well ' +
      'below the timeouts',
  ),
  oneLeader: optional(
    truth,
    'for worker groups: check that no write of a former leader takes effect even without fencing, and, if verify.liveness is set too, that exactly one worker leads in the end',
  ),
  maxEvents: optional(
    quantity('integer', { min: 1 }),
    'report message-storm when a run has more events than this, and crash all machines to end the storm',
  ),
});

export type VerifyDraft = Decoded<typeof verifyShape>;
