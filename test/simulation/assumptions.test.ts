import { expect, it } from 'vitest';
import { findingsOf } from '../../src/report/findings/findings.ts';
import { answerLine } from '../../src/report/findings/messages.ts';
import { renderHeader } from '../../src/report/html/header.ts';
import { renderSummary } from '../../src/report/text/summary.ts';
import { assembleResult } from '../../src/simulation/assemble-result.ts';
import { assembleComparison } from '../../src/simulation/compare/assemble-comparison.ts';
import { axisOfChanges } from '../../src/simulation/compare/changes.ts';
import { measureRun } from '../../src/simulation/compare/measure-run.ts';
import { runScenario } from '../../src/simulation/run-scenario.ts';
import { PROBES, system, WEB } from './shortcuts/incidents/estimated.ts';

/** The downtime is 100 s of a named crash, 300 s of an unnamed pause and 600 s of an outage of the vendor. */
const scenario = system({
  duration: '1h',
  objective: '50%',
  services: {
    web: { ...WEB, calls: [{ target: 'vendor' }] },
    vendor: { kind: 'external', outages: [{ at: '30min', for: '600s' }] },
    idle: WEB,
  },
  clients: { probes: { ...PROBES, every: '2s' }, users: { target: 'web', arrivals: { poisson: '0.1/s' } } },
  faults: [
    { name: 'kernel', crash: 'web-1', at: '1min', for: '100s' },
    { pause: 'web-1', at: '10min', for: '300s' },
  ],
});
const runs = [{ result: runScenario(scenario, 1)!, wallSeconds: 0 }];
const resultWith = (assumed: string[], leftOut?: string[]) =>
  assembleResult({ ...scenario, assumed, leftOut }, runs, {
    version: '0',
    interrupted: false,
    text: '',
    overrides: [],
  });

it.each([
  [['faults.kernel.for'], 0.1],
  [['faults.1.for'], 0.3],
  [['services.vendor.outages', 'faults.kernel'], 0.7],
  [['services.web.instances', 'faults.kernel.for'], 0.4],
  [['services.web.calls.vendor'], 0.6],
  [['services.web.price', 'services.web.serviceTime', 'services.idle.instances'], 0],
])('finds the share of the downtime that rests on %j', (assumed, share) => {
  expect(resultWith(assumed).scenario.assumptions?.loss?.share).toBeCloseTo(share, 1);
});

it('names the values to replace first, the gaps and the error budget in the terminal and on the first screen', () => {
  const assumed = ['services.web.startUp', 'faults.kernel.for', 'faults.1.for', 'services.vendor.outages'];
  const result = resultWith(assumed, ['<b>search']);
  const page = JSON.stringify(renderHeader(result, findingsOf(result), undefined));
  for (const text of [renderSummary(result, { color: false, width: 300, isBrief: true }), page]) {
    expect(text).toMatch(/Replace first: services.vendor.outages \(60.%\), faults.1.for \(30.%\), faults.kernel.for/);
    expect(text).toMatch(/No request reaches idle.*Left out: .*search/s);
    expect(text).toMatch(/Error budget.*\d+\s% used/);
  }
  expect(page).not.toContain('<b>');
});

it('does not give nines as the answer if users reach less than half of the services', () => {
  const [{ result: run }] = runs;
  const idle = scenario.services.find(({ name }) => name === 'idle')!;
  const answerWith = (more: number): string => {
    const services = [...scenario.services, ...Array.from({ length: more }, (_, i) => ({ ...idle, name: `idle${i}` }))];
    const about = { version: '0', interrupted: false, text: '', overrides: [] };
    const result = assembleResult(
      { ...scenario, services, assumed: ['faults.kernel'] },
      [{ result: run, wallSeconds: 0 }],
      about,
    );
    return answerLine(findingsOf(result), result);
  };
  expect(answerWith(1)).not.toContain('Users reach');
  expect(answerWith(2)).toMatch(
    /^Users reach only 2 of 5 services, so this is not the availability of the system. For that part: /,
  );
});

it('gives a comparison of changes the shares that a run of the unchanged system has', () => {
  const assumed = ['faults.kernel.for', 'services.vendor.outages'];
  const { scenario: about } = resultWith(assumed);
  const scenarios = [scenario, { ...scenario, faults: [] }].map((each) => ({ ...each, assumed }));
  const changes = [{ name: 'no faults', settings: [] }];
  const comparison = assembleComparison(
    scenarios.map((each, variant) => ({ ...measureRun(each, 1)!, variant, seed: 1 })),
    {
      version: '0',
      scenario: { ...about, description: '', assumptions: undefined },
      text: '',
      axes: [axisOfChanges(changes)],
      changes,
      metrics: [],
      scenarios,
      interrupted: false,
    },
  );
  expect(comparison.scenario.assumptions).toEqual(about.assumptions);
});

it.each([
  ['outage of web', 'faults.outage of web.for', 1],
  ['maintenance kernel', 'maintenance.kernel.takes', 0],
])('takes the name "%s" of a fault for a name', (name, path, share) => {
  const named = system({
    duration: '10min',
    services: { web: WEB },
    clients: { probes: PROBES },
    faults: [{ name, crash: 'web-1', at: '1min', for: '100s' }],
  });
  const { scenario: about } = assembleResult(
    { ...named, assumed: [path] },
    [{ result: runScenario(named, 1)!, wallSeconds: 0 }],
    { version: '0', interrupted: false, text: '', overrides: [] },
  );
  expect(about.assumptions?.loss?.share).toBeCloseTo(share);
});
