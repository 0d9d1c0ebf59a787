/** `verify`: what runs are checked for, beyond the invariants that are always on. */

import { optionalPart } from '../decode/alternatives.ts';
import { quantity } from '../decode/quantity.ts';
import { optional, record, required, withDefault } from '../decode/record.ts';
import { trueOrFalse } from '../decode/scalars.ts';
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
    trueOrFalse,
    DEFAULTS.verifyLogs,
    'also check the expensive invariants, which inspect every entry of a replicated log or every lookup in a cache',
  ),
  linearizability: withDefault(
    trueOrFalse,
    DEFAULTS.verifyLinearizability,
    'check that the history of all clients is linearizable for a key-value store',
  ),
  liveness: optionalPart(
    located(liveness),
    'check that after the faults have healed a leader is elected, each kind of request succeeds again, every admin operation completes, and all replicas catch up',
  ),
  steadyLeader: optionalPart(
    trueOrFalse,
    'check that the cluster is stable until the first fault: no replica suspects that the leader has failed, and none is removed from its group. Use it only if network latencies are well below the failure timeouts',
  ),
  oneLeader: optionalPart(
    trueOrFalse,
    'for worker groups: check that no write of a former leader takes effect after a write of its successor, in a group that uses no fencing tokens (`fence: false`); with fencing tokens this is always checked. If verify.liveness is set too, also check that exactly one worker leads in the end',
  ),
  maxEvents: optional(
    quantity('integer', { min: 1 }),
    'a guard against endless floods of messages: if a run has more simulation events than this, the violation message-storm is reported, and all machines are crashed to end the run',
  ),
});

export type VerifyDraft = Decoded<typeof verifyShape>;
