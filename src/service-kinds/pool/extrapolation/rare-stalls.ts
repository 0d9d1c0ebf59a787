/**
 * Rare requests that take far longer than their timeout hold slots and cores that many later requests need. Samples are too short to meet
 * one, so their share of the time is computed from the distributions.
 */

import { createDistribution } from '../../../core/distributions/create-distribution.ts';
import type { DistributionSpec } from '../../../core/distributions/distribution.ts';
import { erlangLoss } from '../../../core/maths/erlang-loss.ts';
import { toSeconds } from '../../../core/time.ts';
import { loadSourcesOf } from '../../../engine/service-runtime/calls/readiness-calls.ts';
import type { SettingContext } from '../../../engine/service-runtime/declared-settings.ts';
import type { ChanceTrigger } from '../../../engine/service-runtime/failure-model.ts';
import { allCallsOf } from '../../../engine/service-runtime/registry.ts';
import { offered, requestRate } from '../../../scenario/offered-load.ts';
import type { PoolSpec } from '../pool.ts';
import { serviceTimeOf } from '../service-time.ts';

/** Stalls that take less of the time do not appear even in centuries of full simulation. */
const STALLED_SHARE_MAX = 1e-7;
/** Samples meet the requests that are more frequent than this. */
const RARE_CHANCE = 1e-4;
/** A stall delays at least this many other requests, and takes that many times as long as they do. Shorter ones are ordinary queueing. */
const STALL = { delayed: 10, factor: 100 };
/** The lengths of stalls that are looked at double from the timeout on, up to the length of the run. */
const LENGTH_FACTOR = 2;

/** A part of the time of that share of the requests. */
interface TimeSource {
  readonly share: number;
  readonly time: DistributionSpec;
  readonly needsCore: boolean;
}

export function slowRequestSources(spec: PoolSpec): TimeSource[] {
  const { hiccup } = spec;
  const work = spec.endpoints ?? [{ share: 1, serviceTime: spec.serviceTime, waitTime: spec.waitTime }];
  return [
    ...(hiccup ? [{ share: hiccup.chance, time: hiccup.time, needsCore: true }] : []),
    ...work.map(({ share, serviceTime }) => ({ share, time: serviceTime, needsCore: true })),
    ...work.flatMap(({ share, waitTime }) => (waitTime ? { share, time: waitTime, needsCore: false } : [])),
  ];
}

/** The stalls of one server that take the most time, as a trigger; undefined if none take a share that matters. */
export function rareStall(spec: PoolSpec, system: SettingContext['system']): ChanceTrigger | undefined {
  const { name, nodes, initial, concurrency } = spec;
  const { services, clients, topology, duration } = system;
  const calls = [...clients, ...services.flatMap((service) => allCallsOf(service))];
  const timeout = Math.min(...calls.map((call) => (call.target === name ? call.timeout : Infinity)));
  let perServer: number | undefined;
  let worst: { readonly share: number; readonly trigger: ChanceTrigger } | undefined;
  for (const { share: chance, time, needsCore } of timeout < duration ? slowRequestSources(spec) : []) {
    const { survival, mean } = createDistribution(time);
    if (chance * survival(timeout) === 0) continue;
    perServer ??= (offered(services, loadSourcesOf(system), requestRate).get(name) ?? 0) / initial;
    const places = Math.min(concurrency, needsCore ? topology.nodes[nodes[0]].machine.cores : Infinity);
    const inUse = Math.min(places - 1, perServer * toSeconds(serviceTimeOf(spec).mean + (needsCore ? 0 : mean)));
    // The server stalls once the other requests have fewer places than they use.
    const needed = Math.ceil(places - inUse);
    for (let length = timeout; length < duration && Number.isFinite(needed); length *= LENGTH_FACTOR) {
      const ofRequest = chance * survival(length);
      const isStall =
        perServer * toSeconds(length) >= STALL.delayed && length >= STALL.factor * serviceTimeOf(spec).mean;
      if (!isStall || ofRequest >= RARE_CHANCE) continue;
      const share = erlangLoss(needed, perServer * ofRequest * toSeconds(length));
      if (share <= (worst?.share ?? STALLED_SHARE_MAX)) continue;
      const perSecond = (initial * share) / toSeconds(length);
      worst = {
        share,
        trigger: { name: `a rare slow request that stalls a server of ${name}`, perSecond, hits: 'one server', length },
      };
    }
  }
  return worst?.trigger;
}
