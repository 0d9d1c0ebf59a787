/** Draws months and years from the sampled incidents, for the chance of reaching a target in a given period. */

import { firstIndex } from '../../core/first-index.ts';
import { poissonCount } from '../../core/random/poisson-count.ts';
import { type RandomStream, randomStream } from '../../core/random/random-stream.ts';
import { type Micros, toSeconds } from '../../core/time.ts';
import type { Estimation, Stratum } from './estimation.ts';
import { sumOf } from './sums.ts';

const PERIODS = 4000;
/** The sum of more incidents than these is drawn as that of this many, with its deviation scaled up. */
const INCIDENTS_MAX = 64;

/** The sums of the amounts in periods of that length, ascending. Each has the steady loss, and a random number of incidents of each class. */
export function drawPeriods(estimation: Estimation, amounts: readonly string[], length: Micros): number[] {
  const { scenario, steady, classes } = estimation;
  const random = randomStream(scenario.seed, 'incidents/outlook');
  const steadyLoss = sumOf(amounts, (amount) => estimation.mean(steady, amount)) * toSeconds(length);
  const periods = new Array<number>(PERIODS).fill(steadyLoss);
  for (const stratum of classes.values()) {
    const losses = stratum.samples.map((sample) => sumOf(amounts, (amount) => estimation.excess(sample, amount)));
    if (losses.every((loss) => loss === 0)) continue;
    let weights = 0;
    const upTo = stratum.samples.map(({ weight }) => {
      weights += weight;
      return weights;
    });
    const mean = sumOf(losses, (loss, i) => loss * stratum.samples[i].weight) / weights;
    for (let period = 0; period < PERIODS; period++) {
      const count = drawCount(stratum, length / scenario.duration, random);
      const drawn = Math.min(count, INCIDENTS_MAX);
      let deviation = 0;
      for (let i = 0; i < drawn; i++) {
        const u = random() * weights;
        deviation += losses[firstIndex(upTo, (sum) => sum > u)] - mean;
      }
      if (count > 0) periods[period] += count * mean + deviation * Math.sqrt(count / drawn);
    }
  }
  return periods.sort((a, b) => a - b);
}

/** A periodic class has a fixed number of chances, so its count varies less than a Poisson count. */
function drawCount({ count, single }: Stratum, ofRun: number, random: RandomStream): number {
  if (single?.times === undefined) return poissonCount(count * ofRun, random);
  const chances = Math.floor(single.times.length * ofRun + random());
  const chance = count / single.times.length;
  if (chance === 1) return chances;
  let drawn = 0;
  for (let i = 0; i < chances; i++) if (random() < chance) drawn++;
  return drawn;
}

/** The share of the ascending periods that lose at most `allowed`. */
export const shareWithin = (periods: readonly number[], allowed: number): number =>
  firstIndex(periods, (loss) => loss > allowed) / periods.length;
