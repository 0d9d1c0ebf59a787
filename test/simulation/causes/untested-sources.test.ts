import { describe, expect, it } from 'vitest';
import { causeTables } from '../../../src/report/findings/cause-tables.ts';
import { renderSummary } from '../../../src/report/text/summary.ts';
import { causesOf, web } from './causes-of.ts';

/** The rush overloads the pool from 40 s on, and has recovered before 70 s. The fan loses nothing. */
const RUSH = '{schedule: [{rate: 5/s}, {at: 40s, rate: 80/s, for: 5s}]}';
const untested = (text: string) => causesOf(text, { budget: 0 });
const namesOf = (text: string): string[] => untested(text).findings.causes.map(({ name }) => name);
const fan = (times: string, more = ''): string =>
  `faults: [{name: fan, slow-cpu: web-1, factor: 1.05, ${times}}${more}]`;

describe('a source that no experiment has tested', () => {
  it('is not called active for a loss that begins after its end', () => {
    const { result, findings } = untested(web(RUSH, fan('at: 10s, for: 10s')));
    expect(result.causes?.causes).toMatchObject([{ form: 'during', sets: [[0, 1]], after: [0] }]);
    expect(findings.causes).toMatchObject([{ name: 'during traffic × 16, after fan', after: ['fan'] }]);
    expect(causeTables(findings, result, false)[0].rows[0][0]).toBe('during traffic × 16, after fan');
    expect(renderSummary(result, { color: false, width: 200, isBrief: true })).not.toMatch(/during[^,]*fan/);
  });

  it.each([
    ['between its occurrences', fan('at: [10s, 100s], for: 10s')],
    ['between its periodic occurrences', fan('every: 35s, for: 2s')],
    ['after its heal', fan('at: 10s', ', {heal: fan, at: 20s}')],
  ])('is not active %s', (_, faults) => {
    expect(namesOf(web(RUSH, faults))).toEqual(['during traffic × 16, after fan']);
  });

  it('is active for a loss that begins before its end, and outlasts it', () => {
    expect(namesOf(web(RUSH, fan('at: 10s, for: 33s')))).toEqual(['during fan and traffic × 16']);
  });

  it('has ended for downtime too', () => {
    const text = `duration: 40s
services: {db: {kind: replicated-store, consensus: raft, instances: 3}}
clients: {probes: {kind: probe, target: db, every: 500ms}}
faults: [{name: skew, clock-skew: db-1, by: 1ms, at: 2s, for: 1s}, {name: power, crash: nodes of db, at: 20s, for: 5s}]`;
    expect(namesOf(text)).toEqual(['during power, after skew']);
  });
});
