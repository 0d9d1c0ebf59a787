/**
 * How much the samples of a stratum vary. A few samples that agree do not prove a variance of 0, so the variance of a loss also has an
 * assumed part, which weighs as much as one sample.
 */

import { toSeconds } from '../../../../core/time.ts';
import { lossOfClient } from '../sample/sample-amounts.ts';
import { probeInterval } from '../sample/sample-task.ts';
import { meanOf, sumOf, varianceOf } from '../sums.ts';
import type { Estimation, FinishedSample, Stratum } from './estimation.ts';
import { countsIn } from './unseen-losses.ts';

/** Variances of one sample. */
export interface Spread {
  readonly measured: number;
  readonly assumed: number;
}

export const meanVariance = ({ measured, assumed }: Spread, samples: number): number =>
  (measured + assumed / samples) / samples;

/** The assumed standard deviation as a share of the mean, of the predicted outage, or of what related incidents lose alone. */
const VARIATION = 0.5;
/** The same for an overlap, as a share of a total outage while its incidents meet. */
const OF_LENGTH = { related: 0.2, pooled: 0.01 };

export function spreadOf(estimation: Estimation, stratum: Stratum, amount: string): Spread {
  const { samples, order, size, shared, outage, isPooled } = stratum;
  const measured = varianceOf(estimation.values(stratum, amount));
  const amongPeers = varianceOf(
    estimation
      .peersOf(stratum)
      .flatMap((peer) => estimation.values(peer, amount).map((value) => (value * size) / peer.size)),
  );
  const perSecond = estimation.whole(amount) / estimation.total('seconds');
  if (perSecond === 0) return { measured, assumed: samples.length > 1 ? 0 : amongPeers };
  // An outage at a set time is in every run, so only the rest of its loss can vary.
  const varying = (of: Stratum): number => {
    const mean = estimation.mean(of, amount);
    const rest = mean - perSecond * (of.certainOutage ?? 0) * of.length;
    return Math.abs(rest) < Math.abs(mean) ? rest : mean;
  };
  const predicted = meanOf(samples, (sample) =>
    sumOf(estimation.partsOf(sample), (part) => part.scale * varying(part.stratum)),
  );
  const deviation = Math.max(
    VARIATION * Math.abs(varying(stratum)),
    order > 0 ? resolutionOf(estimation, stratum, amount, perSecond) : 0,
    order > 1 ? perSecond * Math.max(VARIATION * outage, OF_LENGTH[isPooled ? 'pooled' : 'related'] * shared) : 0,
    isPooled ? 0 : VARIATION * Math.abs(predicted),
  );
  const ofParts = meanOf(samples, (sample) =>
    sumOf(estimation.partsOf(sample), (part) => estimation.spread(part.stratum, amount).measured),
  );
  // Its own samples are among those of its peers, and must not count twice.
  return { measured, assumed: Math.max(deviation * deviation, amongPeers - measured, ofParts - measured) };
}

/** The loss that a sample can miss between two probes or two requests. */
function resolutionOf(estimation: Estimation, { samples }: Stratum, amount: string, perSecond: number): number {
  const [{ scenario, loadShare, scales }] = samples.map(({ task }) => task);
  const mean = (name: string): number => meanOf(samples, ({ outcome }) => outcome.amounts[name] ?? 0);
  const requestGap = estimation.total('seconds') / (estimation.total('requests') * loadShare) || 0;
  const client = scenario.clients.find(({ name }) => amount === lossOfClient(name));
  const ownGap =
    amount === 'down'
      ? toSeconds(probeInterval(scenario))
      : amount === 'userDown'
        ? requestGap
        : (client ? scales[client.name] : 1 / loadShare) / perSecond;
  const weight = meanOf(samples, (sample) => weightIn(sample, amount));
  const hasLoss = mean('lost') + mean('down') + mean(amount) > 0;
  const gap = Math.max(weight * ownGap, hasLoss ? ownGap : Math.min(ownGap, requestGap));
  // If no pilot has shown a partial outage, a few sampled probes stand for many, and may have missed what users have lost.
  const missed = amount === 'down' && mean('down') === 0 && weight === 0 ? mean('lost') * requestGap * loadShare : 0;
  // A partial outage loses a Poisson count.
  const ofCount = weight > 0 ? Math.sqrt(mean(amount) * perSecond * gap) : 0;
  return Math.max((perSecond * gap) / 2, missed, ofCount);
}

/** The requests or probes by which one more sampled failure in a partial outage would raise the loss. */
function weightIn({ task, outcome }: FinishedSample, amount: string): number {
  const { clients } = task.scenario;
  const weights = clients.map((client, i) => {
    const weight = countsIn(amount, client, task) ? (outcome.outages?.weights[i] ?? 0) : 0;
    // Downtime is the mean over the zones.
    return amount === 'down' ? weight / client.zones.length : weight;
  });
  return Math.max(...weights);
}
