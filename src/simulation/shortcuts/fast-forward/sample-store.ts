/** The samples of a run by regime and load. */
import { RegimeSample, type SampledWindow, type WeightedSample } from './sample.ts';

/** A sample takes up to 100 kB. Beyond this many, the regimes that were used longest ago are forgotten. */
const SAMPLES_MAX = 1000;
/** Two samples on either side of a load are interpolated up to this distance from each. */
const INTERPOLATED_DISTANCE = 2;

export class SampleStore {
  /** The regimes that have had a sample. One that was forgotten counts again. */
  regimes = 0;
  /** In the order of their last window. */
  private readonly byRegime = new Map<string, RegimeSample[]>();
  /** The number of samples. */
  size = 0;

  /** The sample that a window at this load would join. */
  nearest(regime: string, rate: number): RegimeSample | undefined {
    let best: RegimeSample | undefined;
    let least = 1;
    for (const sample of this.byRegime.get(regime) ?? []) {
      const distance = sample.distanceTo(rate);
      if (distance <= least) {
        best = sample;
        least = distance;
      }
    }
    return best;
  }

  /** The sample with the most requests, of those with at least half the highest load. */
  largest(): RegimeSample | undefined {
    const all = [...this.byRegime.values()].flat();
    const highest = Math.max(...all.map(({ rate }) => rate));
    return all.filter(({ rate }) => 2 * rate >= highest).sort((a, b) => b.clients.requests - a.clients.requests)[0];
  }

  /** The sample that the window is to join, which may be new. */
  sampleFor(regime: string, window: SampledWindow): RegimeSample {
    const { byRegime } = this;
    const samples = byRegime.get(regime) ?? [];
    if (samples.length === 0) this.regimes++;
    let sample = this.nearest(regime, window.rate);
    if (sample === undefined) {
      sample = new RegimeSample(window);
      samples.push(sample);
      this.size++;
    }
    byRegime.delete(regime);
    for (const [name, forgotten] of byRegime) {
      if (this.size <= SAMPLES_MAX) break;
      byRegime.delete(name);
      this.size -= forgotten.length;
    }
    byRegime.set(regime, samples);
    return sample;
  }

  /** The usable samples next to `rate`: one on each side, or else a single one that is valid for it. Empty if there is none. */
  around(regime: string, rate: number, isUsable: (sample: RegimeSample) => boolean): WeightedSample[] {
    let below: RegimeSample | undefined;
    let above: RegimeSample | undefined;
    for (const sample of this.byRegime.get(regime) ?? []) {
      const isCloser =
        sample.rate <= rate ? sample.rate > (below?.rate ?? -1) : sample.rate < (above?.rate ?? Infinity);
      if (!isCloser || sample.distanceTo(rate) > INTERPOLATED_DISTANCE || !isUsable(sample)) continue;
      if (sample.rate <= rate) below = sample;
      else above = sample;
    }
    if (below !== undefined && above !== undefined) {
      const weight = (rate - below.rate) / (above.rate - below.rate);
      return [
        { sample: below, weight: 1 - weight },
        { sample: above, weight },
      ];
    }
    const sample = below ?? above;
    return sample !== undefined && sample.distanceTo(rate) <= 1 ? [{ sample, weight: 1 }] : [];
  }
}
