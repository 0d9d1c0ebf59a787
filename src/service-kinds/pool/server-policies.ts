/** The queueing discipline and the admission control of a pool's servers, from their registries. */
import type { AdmissionController, AdmissionEnvironment } from '../../algorithms/admission/admission.ts';
import { expectedWait } from '../../algorithms/admission/expected-wait.ts';
import { admissionNamed } from '../../algorithms/admission/registry.ts';
import { environmentOf } from '../../algorithms/policy-registry.ts';
import { createCheckedQueue } from '../../algorithms/queueing/checked-queue.ts';
import type { RequestQueue } from '../../algorithms/queueing/discipline.ts';
import { disciplineNamed } from '../../algorithms/queueing/registry.ts';
import type { PolicyEnvironment, PolicySite } from '../../algorithms/request-policy.ts';
import { addedNames } from '../../core/add-to-registry.ts';
import type { AlgorithmChoice } from '../../core/parameters.ts';
import type { PoolSpec, QueueSpec } from './pool.ts';
import type { ServerJob, ServerJobs } from './server-job.ts';

/** Below a utilization of 99 %, a server practically never has this many requests. */
export const SHARED_SLOTS = 1000;

export const defaultConcurrency = (discipline: string, cores: number): number =>
  disciplineNamed(discipline).sharesCores ? Math.max(SHARED_SLOTS, cores) : cores;

/** The queue of a plug-in is checked at every step. */
export function createQueue(
  { discipline: name, options = {}, limit, target, interval }: QueueSpec,
  site: PolicySite,
  requests: ServerJobs,
  drop: (job: ServerJob) => void,
): RequestQueue {
  const discipline = disciplineNamed(name);
  const { now, random, record } = environmentOf(discipline, site);
  const environment = { now, random, record, requests, limit, target, interval, drop };
  return addedNames.has(name)
    ? createCheckedQueue(discipline, environment, options)
    : discipline.create(environment, options);
}

/** In the order in which they are asked. */
export function admissionChoices({ shedding, admission }: PoolSpec): AlgorithmChoice[] {
  const options = shedding && { wait: shedding.expectedWait, exempt: shedding.exempt };
  return [...(options ? [{ name: expectedWait.name, options }] : []), ...(admission ? [admission] : [])];
}

/** Undefined if the pool has no admission control. */
export function createAdmission(
  spec: PoolSpec,
  site: PolicySite,
  server: Omit<AdmissionEnvironment, keyof PolicyEnvironment>,
): AdmissionController | undefined {
  const [first, second]: (AdmissionController | undefined)[] = admissionChoices(spec).map(({ name, options }) => {
    const policy = admissionNamed(name);
    return policy.create({ ...environmentOf(policy, site), ...server }, options);
  });
  if (first === undefined || second === undefined) return first;
  // The first is `shedding`, which does not count what it has admitted.
  return {
    admits: (request) => first.admits(request) && second.admits(request),
    ended(outcome, sojourn, inProgress) {
      first.ended?.(outcome, sojourn, inProgress);
      second.ended?.(outcome, sojourn, inProgress);
    },
  };
}
