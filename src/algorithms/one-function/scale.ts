/** An autoscaler from `export function scale(pool, random, environment)`. */
import { blame } from '../../core/blame.ts';
import { randomStream } from '../../core/random/random-stream.ts';
import { toSeconds } from '../../core/time.ts';
import type { AlgorithmEnvironment } from '../algorithm-environment.ts';
import type { Autoscaler, ReplicaBounds, ScalingObservation } from '../autoscaling/autoscaler.ts';
import { decide } from '../autoscaling/parts/decide.ts';
import { autoscalingAlgorithms, registerAutoscaling } from '../autoscaling/registry.ts';
import { commonPart, describeValue, type Instantiate, type OneFunctionKind, seededRandom } from './one-function.ts';
import { strictPrototype } from './strict-fields.ts';

/** The pool as the metric pipeline shows it: averaged, and late. */
export interface ScaledPool extends ReplicaBounds {
  /** Seconds on the autoscaler's clock. */
  readonly time: number;
  /** The servers that were asked for, and those of them that are ready. */
  readonly servers: number;
  readonly ready: number;
  /** The mean use of the ready servers' cores, as a share of those that they request. */
  readonly cpu: number;
  /** Requests per second. */
  readonly rate: number;
  /** The requests that are queued or in progress. */
  readonly inFlight: number;
  /** Seconds at a server, 99th percentile; 0 without requests. */
  readonly latency: number;
}

const POOL = strictPrototype('the pool');

function poolOf(observation: ScalingObservation, { min, max }: ReplicaBounds): ScaledPool {
  const { now, replicas, instances, requestsPerSecond = 0, queueLength = 0, latency = 0 } = observation;
  const ready = instances.filter((instance) => instance.ready && !instance.terminating);
  const shares = ready.flatMap(({ usage, request }) => (usage === undefined ? [] : usage.cores / request));
  return {
    time: toSeconds(now),
    servers: replicas,
    ready: ready.length,
    cpu: shares.reduce((sum, share) => sum + share, 0) / Math.max(1, shares.length),
    rate: requestsPerSecond,
    inFlight: queueLength,
    latency,
    min,
    max,
  };
}

function createAutoscaler(
  name: string,
  instantiate: Instantiate,
  bounds: ReplicaBounds,
  environment: AlgorithmEnvironment,
): Autoscaler {
  // Every run has the same draws here. Those of `environment.random` depend on the seed.
  const random = seededRandom(randomStream(0, 'one-function/scale'));
  const scale = instantiate(random);
  return {
    decide(observation) {
      if (observation.queueLength === undefined)
        return decide(observation, bounds, observation.replicas, 'no metrics yet');
      const wanted = scale(Object.setPrototypeOf(poolOf(observation, bounds), POOL), random, environment);
      if (typeof wanted !== 'number' || Number.isNaN(wanted))
        throw blame(
          name,
          new RangeError(
            `the autoscaler ${name} returned ${describeValue(wanted)}, but must return a number of servers`,
          ),
        );
      return decide(observation, bounds, Math.ceil(wanted), name);
    },
  };
}

export const scaleKind: OneFunctionKind = {
  functionName: 'scale',
  noun: 'autoscaler',
  key: 'autoscaler',
  isRegistered: (name) => autoscalingAlgorithms.has(name),
  register: (entry, instantiate) =>
    registerAutoscaling({
      ...entry,
      wakesOnCall: true,
      create: (_, bounds, environment) => createAutoscaler(entry.name, instantiate, bounds, commonPart(environment)),
    }),
};
