import { describe, expect, it } from 'vitest';
import { randomInteger, randomStream } from '../../../../src/core/random/random-stream.ts';
import { LOSS_SLOTS } from '../../../../src/engine/measure/overview/loss-bursts.ts';
import { CauseEvidence } from '../../../../src/simulation/causes/evidence.ts';
import type { LossRecord } from '../../../../src/simulation/causes/loss-record.ts';
import type { LossSource } from '../../../../src/simulation/causes/loss-sources.ts';
import { explainPeriod } from '../../../../src/simulation/causes/period/explain-period.ts';

/** A loss of `seconds` at 1,000 requests a second, which the attribution blames on the source `last`. */
function outage(seconds: number, cause: string, last: string): LossRecord {
  const about = { seed: 1, seconds: 100 * LOSS_SLOTS, availability: 1, otherLosses: [], ended: [] };
  const amount = 1000 * seconds;
  const loss = {
    service: 'db',
    cause,
    source: last,
    sourceKind: 'crash',
    startSeconds: 10,
    endSeconds: 10 + seconds,
    amount,
  };
  const lost = Array.from({ length: LOSS_SLOTS }, (_, slot) => (slot === 0 ? amount : 0));
  return { ...about, loss: amount, lost, losses: amount > 0 ? [loss] : [] };
}

/** The parts of one seed's loss, when every subset was run and no other seed. `secondsOf` gets the names of the sources of a run. */
function partsOf(names: string, cause: string, secondsOf: (kept: string) => number) {
  const sources = [...names].map((label) => ({ kind: 'crash', label, description: label, start: 0 }) as LossSource);
  const evidence = new CauseEvidence({ sources, unit: 1, seeds: [1], isScripted: true });
  for (let subset = 0; subset < 1 << names.length; subset++) {
    const removed = sources.flatMap((_, i) => ((subset >> i) & 1 ? i : []));
    const kept = [...names].filter((_, i) => !removed.includes(i)).join('');
    evidence.add(1, removed, outage(secondsOf(kept), cause, names.at(-1)!));
  }
  const [period] = evidence.periodsOf(evidence.known(1, [])!);
  return explainPeriod(period, evidence).map(({ basis, sets }) => ({
    basis,
    sets: sets.map((set) => set.map((source) => names[source]).join('')),
  }));
}

describe('a joint cause in the runs of one seed', () => {
  const setsOf = (cause: string, both: number, alone: number): string[] =>
    partsOf('AB', cause, (kept) => ({ AB: both, B: alone })[kept] ?? 0)
      .flatMap(({ sets }) => sets)
      .sort();

  it.each([
    ['an election that is shorter without the other fault', 'leader isolated', 2, 1],
    ['a crash that hits no leader without the other fault', 'leader crash', 2, 0],
    ['the election that ends an outage', 'loss of quorum', 6, 5],
  ])('is not made of %s', (_, cause, both, alone) => {
    expect(setsOf(cause, both, alone)).toEqual(['B']);
  });

  it.each([
    ['a lost quorum', 'loss of quorum', 3, 0, ['AB']],
    ['a failover of a minute', 'leader crash', 60, 0, ['AB']],
    ['an overload that lasts twice as long', 'overload', 20, 10, ['AB', 'B']],
  ])('is found for %s', (_, cause, both, alone, sets) => {
    expect(setsOf(cause, both, alone)).toEqual(sets);
  });

  it('loses less without each of its sources, whatever the subsets lose', () => {
    let joint = 0;
    for (let seed = 0; seed < 30; seed++) {
      const secondsOf = (kept: string): number =>
        kept === 'ABCD' ? 40 : kept.includes('D') ? 10 * randomInteger(randomStream(seed, kept), 6) : 0;
      for (const { basis, sets } of partsOf('ABCD', 'overload', secondsOf)) {
        if (basis !== 'experiment' || sets.length > 1 || sets[0].length === 1) continue;
        joint++;
        for (const source of sets[0]) expect(secondsOf('ABCD'.replace(source, '')), `seed ${seed}`).toBeLessThan(40);
      }
    }
    expect(joint).toBeGreaterThan(0);
  });
});
