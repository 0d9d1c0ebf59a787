/** When the checks of an estimate take a difference between two losses for real, and when it matters. */
import { toSeconds } from '../../../../core/time.ts';
import { lossOfClient } from '../sample/sample-amounts.ts';
import { probeInterval } from '../sample/sample-task.ts';
import type { Estimation, FinishedSample, Stratum } from '../summarize/estimation.ts';

/** A loss is known to this many standard deviations of a count, plus as many requests or probes. */
const DEVIATIONS = 3;
/** An error matters if it leaves the interval, and is at least this share of the total. */
const MATERIAL_SHARE = 0.1;
/** Overlaps whose samples may be far off can have this share of a loss together, which is a tenth of the usual margin. */
const ROUGH_SHARE = 0.025;

/** The losses that the result states with an interval. */
export const checkedLosses = (estimation: Estimation): string[] =>
  [
    ...new Set([
      estimation.headline,
      'lost',
      'bad',
      ...estimation.scenario.clients.map(({ name }) => lossOfClient(name)),
    ]),
  ].filter((loss) => estimation.whole(loss) > 0);

/** By how much the sample's excess can differ by the timing of single requests and probes, and by the failures of steady time. */
export function resolutionOf(estimation: Estimation, sample: FinishedSample, amount: string): number {
  const { seconds, [amount]: own = 0 } = sample.outcome.amounts;
  const unit = amount === 'down' ? toSeconds(probeInterval(estimation.scenario)) : 1 / sample.task.loadShare;
  const usual = Math.max(own, estimation.steadyRate(sample, amount) * seconds);
  const resolution = DEVIATIONS * (Math.sqrt(unit * usual) + unit);
  return sample.drawn.disturbances.length === 0 ? resolution / seconds : resolution;
}

/** `error`: what the total of a run would have to grow by, or to fall by if it is negative. */
export function isMaterial(estimation: Estimation, amount: string, error: number): boolean {
  const { mean, low, high } = estimation.interval(amount);
  const allowed = error > 0 ? high - mean : (mean - low) / 2;
  return Math.abs(error) > Math.max(allowed, MATERIAL_SHARE * mean);
}

/** The largest of these overlaps, without which the others are too small to matter to any loss. */
export function materialOverlaps(estimation: Estimation, overlaps: readonly Stratum[]): Stratum[] {
  return checkedLosses(estimation).flatMap((loss) => {
    const partOf = (stratum: Stratum): number => Math.abs(estimation.sumOver([stratum], loss));
    let sum = 0;
    return overlaps
      .toSorted((a, b) => partOf(a) - partOf(b))
      .filter((stratum) => {
        sum += partOf(stratum);
        return sum > ROUGH_SHARE * estimation.total(loss);
      });
  });
}
