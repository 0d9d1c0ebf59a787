/** Scripted runs with requests at even intervals. */

import { expect, it } from 'vitest';
import { watchOutcomes } from '../../../../src/engine/measure/incidents/outcome-log.ts';
import { incidentsOf } from '../../../../src/engine/measure/incidents/request-incidents.ts';
import { during, USERS } from '../partial-inputs.ts';
import { createScript } from '../script.ts';

/** How the nth request ends, and when. Undefined: it succeeds at once. */
type Fate = (madeAt: number, n: number) => readonly ['ok' | 'fail', number] | undefined;

function incidents(fate: Fate, { duration = 120, rate = 10, requestsUntil = 120 } = {}) {
  const script = createScript();
  const { ofUsers } = watchOutcomes(script.trace, during(0, duration));
  const requests = Array.from({ length: requestsUntil * rate }, (_, n) => {
    const [type, endedAt] = fate(n / rate, n) ?? (['ok', n / rate] as const);
    return { type, endedAt, madeAt: n / rate };
  });
  for (const { type, endedAt, madeAt } of requests.sort((a, b) => a.endedAt - b.endedAt))
    script.operation(type, madeAt, endedAt, USERS);
  script.trace.operations.flush();
  return incidentsOf(ofUsers, { rate: rate / 1e6, usual: 0 }).map(({ start, end }) => [start / 1e6, end / 1e6]);
}

const within = (time: number, from: number, until: number) => time >= from && time < until;

it.each([120, 3600, 86_400 * 365])('an incident is the same in a run of %d s', (duration) => {
  const of = (fate: Fate) => incidents(fate, { duration });
  // The requests hang, and time out together long after the outage.
  expect(of((at) => (within(at, 15, 40) ? ['fail', 70] : undefined))).toEqual([[15, 40]]);
  // The later ones are answered when the server is back, and only that success ends the incident.
  expect(
    of((at) => (within(at, 15, 40) ? [at < 32 ? 'fail' : 'ok', 42] : within(at, 40, 42) ? ['ok', 42] : undefined)),
  ).toEqual([[15, 42]]);
  // Two outages with 50 successes between them.
  expect(of((at) => (within(at, 20, 25) || within(at, 30, 38) ? ['fail', at] : undefined))).toEqual([
    [20, 25],
    [30, 38],
  ]);
  // One request in 40 fails, so a pause of 39 successes is no recovery.
  expect(of((at, n) => (within(at, 20, 81) && n % 40 === 0 ? ['fail', at] : undefined))).toEqual([[20, 80.1]]);
});

it('a pause without a success ends no incident, however long it is', () => {
  // A closed loop: one request each 20 s, which times out.
  expect(incidents((at) => (within(at, 20, 80) ? ['fail', at + 20] : undefined), { rate: 0.05 })).toEqual([[20, 80]]);
});

it('an outage keeps its thin aftermath', () => {
  const fails = (at: number, n: number) => within(at, 20, 40) || (within(at, 40, 61) && n % 40 === 0);
  // The last failure alone does not show how thin its side of the pause is.
  expect(incidents((at, n) => (fails(at, n) ? ['fail', at] : undefined))).toEqual([
    [20, 56.1],
    [60, 60.1],
  ]);
});

it('an incident reaches the end of the run unless enough requests have succeeded since', () => {
  expect(incidents((at, n) => (at >= 100 && n % 10 === 0 ? ['fail', at] : undefined))).toEqual([[100, 120]]);
  expect(incidents((at) => (within(at, 100, 118.5) ? ['fail', at] : undefined))).toEqual([[100, 118.5]]);
});

it('finds an incident after the log has forgotten its first successes', () => {
  const fate: Fate = (at) => (within(at, 9000, 9030) ? ['fail', at + 30] : undefined);
  expect(incidents(fate, { duration: 10_000, rate: 1, requestsUntil: 10_000 })).toEqual([[9000, 9030]]);
});
