/** The simulator against measurements of real systems with their usual drivers. `npm run validate -- references drivers` runs more seeds. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { CASES, type Case } from '../../../bench/validation/drivers/cases.ts';
import { isHit } from '../../../bench/validation/drivers/hit.ts';
import { KNOWN_MISSES } from '../../../bench/validation/drivers/known-misses.ts';
import { filesOf } from '../../../bench/validation/drivers/pages.ts';
import { readRecorded } from '../../../bench/validation/drivers/recorded.ts';
import { simulate } from '../../../bench/validation/drivers/simulate.ts';
import { projectRoot } from '../../../bench/validation/project-root.ts';
import { breadth } from '../../full.ts';

const UPDATE = 'npm run validate -- references drivers --write-docs updates it';
const RUNS = breadth<number | undefined>({ ci: 1, full: undefined });
const recorded = readRecorded();

/** The tolerance grows by three standard errors of the difference between these seeds and all, which include them. */
function expectHit(each: Case): void {
  const all = recorded[each.name];
  const { mean, runs } = simulate(each, RUNS);
  const slack = 3 * all.deviation * Math.sqrt(1 / runs - 1 / all.runs);
  const { real } = each.measurement;
  expect(isHit(mean, real, slack), `simulated ${mean}, real ${real}`).toBe(true);
}

describe('measurements with real drivers', () => {
  it('count as hits within 20 %, or below 0.5 where the real value is 0', () => {
    expect([79, 80, 120, 121].map((value) => isHit(value, 100))).toEqual([false, true, true, false]);
    expect([0, 0.49, 0.5, Number.NaN].map((value) => isHit(value, 0))).toEqual([true, true, false, false]);
  });

  it.each(CASES.filter(({ name }) => !(name in KNOWN_MISSES)))('stay hits: $name', expectHit);

  it('are missed by a client of etcd that talks only to the leader', () => {
    const crash = CASES.find(({ name }) => name === 'etcd-crash-follower/retrying')!;
    const changes = { ...crash.changes, 'services.db.clientLibrary': 'session-client' };
    expect(() => expectHit({ ...crash, changes })).toThrow('real 18.5');
  });

  it('have a recorded prediction for each case', () => {
    expect(Object.keys(recorded), UPDATE).toEqual(CASES.map(({ name }) => name));
  });

  it('are missed exactly where a miss is known', () => {
    const missed = CASES.filter(({ name, measurement }) => !isHit(recorded[name].mean, measurement.real));
    expect(missed.map(({ name }) => name).sort()).toEqual(Object.keys(KNOWN_MISSES).sort());
  });

  it('are those that the manual shows', () => {
    for (const [path, text] of filesOf(recorded))
      expect(readFileSync(join(projectRoot(), path), 'utf8'), UPDATE).toBe(text);
  });
});
