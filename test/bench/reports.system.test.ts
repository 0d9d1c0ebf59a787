/** The short version of `npm run validate -- reports`, and its checks on reports that are wrong on purpose. */

import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { agreesWithItself, drawnRunAgrees, subjectOfReport } from '../../bench/reports/agrees-with-itself.ts';
import { smallSubject } from '../../bench/reports/generate.ts';
import { makeRuns, resultOf, scenarioWith, type UserRequest } from '../../bench/reports/make-reports.ts';
import {
  cyclicSubject,
  overloadedSubject,
  peakFollowsArithmetic,
} from '../../bench/reports/peaks-follow-arithmetic.ts';
import { holds, readNumber } from '../../bench/reports/printed.ts';
import { binsAddUp, causesFitPeriods } from '../../bench/reports/properties/harms.ts';
import { failuresFitIncidents } from '../../bench/reports/properties/incidents.ts';
import { sameByAnyMethod } from '../../bench/reports/same-by-any-method.ts';
import { readSource } from '../../src/host/files/load-scenario.ts';
import { breadth } from '../full.ts';

const numbers = (count: number) => Array.from({ length: count }, (_, i) => i + 1);

it.each(breadth({ ci: [4, 5, 6], full: numbers(40) }))('the report of scenario %d agrees with itself', (number) => {
  const subject = subjectOfReport(number);
  expect(agreesWithItself(subject, number), subject.source.text).toEqual([]);
});

// The first two are generated scenarios. They are stored, since a number stands for another one as soon as the generator draws a new key.
it.each([
  { name: 'outage-in-no-incident-1.yaml', number: 24, causeBudget: 1 },
  { name: 'outage-in-no-incident-2.yaml', number: 54, causeBudget: 0 },
  { name: 'cause-beyond-its-period.yaml', number: 183, causeBudget: 1 },
])('the report of $name agrees with itself', ({ name, number, causeBudget }) => {
  const read = readSource(join(import.meta.dirname, 'reports', name));
  if (!read.ok) throw new Error(`${name} cannot be read`);
  // Their faults were in the run that is drawn.
  expect(drawnRunAgrees({ ...subjectOfReport(number), source: read.source }, number, causeBudget)).toEqual([]);
});

// In scenario 152, the wider bins of a longer run joined two incidents.
it.each([...numbers(breadth({ ci: 1, full: 20 })), 152])(
  'the summary of scenario %d does not depend on the method',
  (number) => {
    const subject = smallSubject(number);
    expect(sameByAnyMethod(subject), subject.source.text).toEqual([]);
  },
);

it.each(numbers(breadth({ ci: 1, full: 20 })))(
  'the overloaded service of scenario %d shows a full resource',
  (number) => {
    const subject = overloadedSubject(number);
    expect(peakFollowsArithmetic(subject), subject.source.text).toEqual([]);
  },
);

it.each(numbers(breadth({ ci: 1, full: 12 })))('a longer run of cycle %d shows the same peak', (number) => {
  const subject = cyclicSubject(number);
  expect(peakFollowsArithmetic(subject), subject.source.text).toEqual([]);
});

it('reads numbers as they are printed', () => {
  expect(['44 min a year', 'peaks at 1,260', '≥ 99.95 %', '12.3 M'].map(readNumber)).toEqual([
    { value: 2640, step: 60 },
    { value: 1260, step: 10 },
    { value: expect.closeTo(0.9995, 9), step: expect.closeTo(0.0001, 9) },
    { value: 12_300_000, step: 100_000 },
  ]);
  expect([holds('a < 15s', 15), holds('a >= 99.9%', 0.999)]).toEqual([false, true]);
});

describe('the checks', () => {
  const text = `duration: 1min
runs: 1
services: {app: {kind: pool, instances: 1, serviceTime: 1ms}}
clients: {users: {target: app, arrivals: {constant: 10/s}, timeout: 5s, retry: none}}
faults: [{pause: app-1, at: 15s, for: 25s}]`;
  const scenario = scenarioWith({ name: 'a.yaml', text, sha256: '' });
  const requests: UserRequest[] = [];
  const runs = makeRuns(scenario, false, requests);
  const result = resultOf(scenario, runs, 1);
  const failing = (findings: readonly { property: string }[]) => findings.map(({ property }) => property);

  it('report an incident that has the times at which its failures ended', () => {
    const overviewFinalState = { longestIncident: { startSeconds: 36.5, endSeconds: 38.5 } };
    expect(failuresFitIncidents(result, requests)).toEqual([]);
    expect(failing(failuresFitIncidents({ ...result, overviewFinalState }, requests))).toEqual([
      'failed requests fit into their incidents',
      'an incident begins when a failed request begins',
      'only a success ends an incident',
    ]);
  });

  it('report a picture that lacks a part of its harm', () => {
    const overview = { ...result.overview!, requests: result.overview!.requests.filter((bin) => bin.endSeconds < 30) };
    expect(binsAddUp(result, runs[0])).toEqual([]);
    expect(binsAddUp({ ...result, overview }, runs[0])).toHaveLength(1);
  });

  it('report a cause that gets more than its period has', () => {
    const [cause] = result.causes!.causes;
    const causes = { ...result.causes!, causes: [{ ...cause, when: { ...cause.when!, endSeconds: 25 } }] };
    expect(causesFitPeriods(result)).toEqual([]);
    expect(causesFitPeriods({ ...result, causes })).toHaveLength(1);
  });
});
