/**
 * φ as Akka and as Cassandra compute it, held against their own tests and against values of Akka's formula.
 *
 * Source: akka/akka, AccrualFailureDetectorSpec.scala; apache/cassandra, FailureDetectorTest and ArrivalWindowTest.
 */
import { ArrivalWindow } from '../../../src/algorithms/detection/phi-accrual/arrival-window.ts';
import { phiExponential, phiNormal } from '../../../src/algorithms/detection/phi-accrual/phi.ts';
import type { Check, Figure } from '../check.ts';

/** Of a mean of 1000 ms and a standard deviation of 100 ms. Akka also expects 0.1 ± 0.1 after 500 ms, which 0 meets. */
const VALUES = [
  [1000, 0.3],
  [1200, 1.6],
  [1400, 4.7],
  [1600, 10.8],
] as const;

const figure = (quantity: string, expected: number, by: number): Figure => ({
  quantity,
  expected,
  nullValue: 0,
  tolerance: { kind: 'absolute', by },
});

export const phiFormulas: Check = {
  name: 'detection/phi',
  title: 'φ after a silence, as Akka and Cassandra compute it',
  source: "the tests of Akka and Cassandra, and Akka's formula",
  exercised: 'phi-accrual: φ and its window',
  nullModel: 'silence raises no suspicion',
  figures: [
    ...VALUES.map(([silence, phi]) => figure(`normal, after ${silence} ms`, phi, 0.1)),
    figure('Akka after one heartbeat, 1 s', 0.3, 0.1),
    figure('2 s', 4.5, 0.3),
    { quantity: '3 s, at least', expected: 15, nullValue: 0, tolerance: { kind: 'band', below: 0, above: 1 } },
    figure('Cassandra, a beat every 111 ms, after 111 ms', Math.LOG10E, 0.01),
  ],
  trials: { full: 1, short: 1 },
  simulate() {
    // A first estimate of a second stands for two intervals, a quarter less and a quarter more.
    const first = new ArrivalWindow(1000, [750, 1250]);
    const beats = new ArrivalWindow(4, [2000]);
    for (let beat = 0; beat < 4; beat++) beats.add(111);
    return [
      ...VALUES.map(([silence]) => phiNormal(silence, 1000, 100)),
      ...[1000, 2000, 3000].map((silence) => phiNormal(silence, first.mean, Math.max(100, first.deviation))),
      phiExponential(666 - 555, beats.mean),
    ].map((value) => ({ value }));
  },
};
