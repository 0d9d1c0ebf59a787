/** `services.<name>`: what the cluster runs. Which keys it has depends on its kind. */
import { byKind } from '../decode/alternatives.ts';
import type { Shape } from '../decode/shape.ts';
import { type BatchDraft, batchShape } from '../kinds/batch/batch-shape.ts';
import { type MembershipDraft, membershipShape } from '../kinds/membership/membership-shape.ts';
import { type PoolDraft, poolShape } from '../kinds/pool/pool-shape.ts';
import { type StoreDraft, storeShape } from '../kinds/replicated-store/store-shape.ts';
import { type WorkerGroupDraft, workerGroupShape } from '../kinds/worker-group/worker-group-shape.ts';
import type { Vocabulary } from '../vocabulary.ts';

export type ServiceDraft = StoreDraft | PoolDraft | BatchDraft | WorkerGroupDraft | MembershipDraft;

/** Keys that only this kind has, for files that forget to say it. */
const guess = (keys: readonly string[]): ServiceDraft['kind'] => {
  if (keys.includes('scheduler')) return 'batch';
  if (keys.includes('election')) return 'worker-group';
  if (keys.includes('detector')) return 'membership';
  return keys.includes('serviceTime') || keys.includes('balancer') ? 'pool' : 'replicated-store';
};

export const serviceShape = (vocabulary: Vocabulary): Shape<ServiceDraft> =>
  byKind<ServiceDraft, ServiceDraft['kind']>(
    'kind of service',
    'a service such as {kind: replicated-store, consensus: raft} or {kind: pool, serviceTime: {exponential: 10ms}}',
    {
      'replicated-store': storeShape(vocabulary),
      pool: poolShape(vocabulary),
      batch: batchShape(vocabulary),
      'worker-group': workerGroupShape(vocabulary),
      membership: membershipShape(vocabulary),
    },
    guess,
  );
