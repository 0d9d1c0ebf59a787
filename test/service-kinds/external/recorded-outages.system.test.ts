import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { randomStream } from '../../../src/core/random/random-stream.ts';
import { DAY, HOUR, MINUTE } from '../../../src/core/time.ts';
import { metricsOf } from '../../../src/engine/measure/metrics.ts';
import { summarize } from '../../../src/engine/measure/summarize.ts';
import { historyOf, meanUptime } from '../../../src/scenario/files/incidents/incident-history.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { printScenario } from '../../../src/scenario/print/print-scenario.ts';
import type { ExternalSpec } from '../../../src/service-kinds/external/external.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { fivenines, temporaryFolder } from '../../cli/fivenines.ts';

const TABLE = `title,impact,start,end
Late,major,2026-03-11 09:00,2026-03-11 10:00
Early,major,2026-03-01 09:00,2026-03-01 09:45
Overlap,minor,2026-03-01 09:30,2026-03-01 10:00
`;

const system = (keys: string, duration = '20d', others = ''): string => `name: x
duration: ${duration}
services: {provider: {kind: external, outages: {file: x.csv, ${keys}}, ${others}}}
clients: {probes: {kind: probe, target: provider, every: 1min}}`;

const parse = (text: string, table = TABLE) =>
  parseScenario({ name: 's.yaml', text, sha256: '', readFile: () => ({ ok: true, text: table }) });

function scenarioOf(text: string, table = TABLE) {
  const parsed = parse(text, table);
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  return parsed.scenario;
}

const specOf = (keys: string, table = TABLE) => scenarioOf(system(keys), table).services[0] as ExternalSpec;

function said(text: string, table = TABLE): string {
  const parsed = parse(text, table);
  return (parsed.ok ? parsed.warnings : parsed.problems).map(({ message }) => message).join('; ');
}

const TWO_HOURS = [9 * HOUR, 10 * DAY + 9 * HOUR].map((at) => ({ at, length: HOUR }));

describe('a table of incidents', () => {
  it.each([
    ['overlapping rows in any order', '', TABLE],
    ['lengths', '', 'Began;Duration (min)\n01.03.2026 09:00;60\n11.03.2026 09:00;60\n'],
    ['lengths with units', '', 'date,downtime\n2026-03-01 09:00,1h\n2026-03-11 09:00,01:00:00\n'],
    ['offsets', '', 'start,end\n9h,10h\n249h,250h\n'],
    ['day numbers', 'unit: d', 'start,end\n46082.375,46082.4166666667\n46092.375,46092.4166666667\n'],
    ['no header', 'time: 1, end: 2', '1772355600,1772359200\n1773219600,1773223200\n'],
    [
      'the JSON of a status page',
      '',
      JSON.stringify({
        page: { name: 'x' },
        incidents: ['01', '11'].map((day) => ({
          created_at: `2026-03-${day}T09:20:00Z`,
          started_at: `2026-03-${day}T10:00:00+01:00`,
          resolved_at: `2026-03-${day}T10:00:00Z`,
        })),
      }),
    ],
  ])('is replayed from %s', (_, keys, table) => {
    expect(specOf(keys, table).outages).toEqual(TWO_HOURS);
  });

  it('is filtered, and cut to a period', () => {
    expect(specOf('where: {impact: minor}').outages).toEqual([{ at: 9.5 * HOUR, length: 30 * MINUTE }]);
    expect(specOf('since: 2026-03-11 09:30').outages).toEqual([{ at: 0, length: 30 * MINUTE }]);
  });

  it('gives its downtime to probes while idle time is skipped', () => {
    const metrics = metricsOf(summarize([runScenario(scenarioOf(system('')), 1)]));
    expect(metrics.get('external.provider.downtime')).toBe(7200);
    expect((1 - (metrics.get('availability.time') ?? 0)) * 20 * 24).toBeCloseTo(2, 1);
  });

  it('is fitted by the times between its outages, or by the stated period', () => {
    expect(specOf('use: fit')).toMatchObject({ availability: 0.995833, meanOutage: HOUR, outages: [] });
    expect(specOf('use: fit, since: 2026-03-01, until: 2026-03-26').availability).toBe(0.996667);
  });

  it('estimates the time between outages without bias from three of them', () => {
    const random = randomStream(1, 'incidents');
    const estimates = Array.from({ length: 4000 }, () => {
      let end = 0;
      const incidents = [0, 1, 2].map(() => {
        const start = end - DAY * Math.log(1 - random());
        end = start + HOUR;
        return { start, end };
      });
      return (meanUptime(historyOf(incidents)) ?? 0) / DAY;
    });
    // The standard error is 0.011.
    expect(Math.abs(estimates.reduce((sum, each) => sum + each) / estimates.length - 1)).toBeLessThan(0.04);
  });

  it.each(['where: {impact: [major, minor]}, since: 2026-02-01', 'use: fit'])('is printed back with %s', (keys) => {
    const scenario = scenarioOf(system(keys));
    expect(printScenario(scenario)).toContain('file: x.csv');
    expect(scenarioOf(printScenario(scenario)).services).toEqual(scenario.services);
  });

  it.each([
    [system('', '5d'), TABLE, '1 of the 2 recorded outages begin after the end of the run'],
    [system('', '1y'), TABLE, 'the rest of the run has no outages'],
    [system(''), `${TABLE}Now,major,2026-03-12 09:00,\n`, 'this incident has no end; it is left out'],
    [system(''), `${TABLE}Odd,major,2026-03-12 09:00,2026-03-12 08:00\n`, 'ends before it starts'],
    [system(''), 'start,duration\n2026-03-01 09:00,60\n', 'cannot read "60" as the length'],
    [system(''), 'start,end\n46082.5,46083\n', 'can be seconds, or a date'],
    [system(''), 'start,end\n09:00,10:00\n', 'has no date'],
    [system(''), 'a,b\n1,2\n', 'cannot tell which columns'],
    [system('where: {impact: none}'), TABLE, 'no incident is left'],
    [system('use: fit, where: {impact: minor}'), TABLE, 'one outage does not show how often'],
    [system('use: fit', '20d', 'availability: 99%'), TABLE, 'availability is also fitted'],
  ])('reports problem %#', (text, table, message) => {
    expect(said(text, table)).toContain(message);
  });

  it('is recognised by load, unlike requests and jobs with a start and an end', () => {
    const file = join(temporaryFolder(), 'x.csv');
    const load = (table: string, ...flags: string[]): string => {
      writeFileSync(file, table);
      return fivenines(['load', file, ...flags]).stdout;
    };
    expect(load(TABLE)).toMatch(/outages: \{file: x.csv\}.*use: fit.*availability: 99.5833%\s+meanOutage: 1h/s);
    expect(JSON.parse(load('start,end\n1h,2h\n9h,11h\n', '--json'))).toMatchObject({ downtimeSeconds: 10_800 });
    expect(load(TABLE, '--kind', 'timestamps')).toContain('Requests  3');
    expect(load('start,end\n1772443800,1772443801\n1772443805,1772443806\n')).toContain('Requests  2');
    expect(load('start,end\n1h,2h\n9h,11h\n', '--end', 'end')).toContain('Jobs');
  });
});
