/** Each property reports a system that breaks it. */
import { describe, expect, it } from 'vitest';
import { attributed } from '../../../bench/combinations/properties/attribution.ts';
import * as behaviour from '../../../bench/combinations/properties/behaviour.ts';
import { consistent, wellFormed } from '../../../bench/combinations/properties/consistency.ts';
import { sameMetrics } from '../../../bench/combinations/properties/equivalence.ts';
import { hasOneSource } from '../../../bench/combinations/properties/one-source.ts';
import { simulate } from '../../../bench/combinations/simulate.ts';
import { NO_SOURCE } from '../../../src/engine/measure/causes/attribution.ts';
import { causeTable } from '../../../src/engine/measure/causes/summarize-causes.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';

function run(more: string, seed = 1, duration = '3min') {
  const text = `name: test
duration: ${duration}
topology: {nodes: 3}
services: {db: {kind: replicated-store, replication: primary-backup}}
clients: {probes: {kind: probe, target: db}, users: {target: db, arrivals: {poisson: 2/s}, mix: {write: 100%}}}
${more}`;
  const parsed = parseScenario({ name: 'test', text, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  return simulate(parsed.scenario, seed);
}

const failing = (findings: readonly { property: string }[]) => findings.map(({ property }) => property);

describe('the properties of whole scenarios', () => {
  const outage = run('faults: [{crash: all nodes, at: 10s}]\nalerts: {failing: {expr: errors > 10%}}');

  it('report an outage that does not end', () => {
    expect(failing(behaviour.recovers(outage))).toEqual(['a system recovers within 90 s']);
    expect(failing(behaviour.changesAreHarmless(outage))).toEqual(['planned changes lose few requests']);
    expect(failing(behaviour.fullyAvailable(outage))).toEqual(
      expect.arrayContaining(['a healthy system answers every request', 'a healthy system fires no alert']),
    );
  });

  it('report lost requests without a known cause, and causes that do not add up', () => {
    expect(attributed(outage)).toEqual([]);
    const lostRequests = causeTable([{ service: 'db', cause: 'unknown', ...NO_SOURCE, amount: 1 }]);
    const { summary } = outage.result;
    const causes = summary.causes && { ...summary.causes, lostRequests };
    const findings = attributed({ ...outage, result: { ...outage.result, summary: { ...summary, causes } } });
    expect(new Set(failing(findings))).toEqual(
      new Set(['the causes add up', 'less than 1 % of the lost requests has an unknown cause']),
    );
  });

  it('report a loss without the only fault as its source, unless the system also loses without the fault', () => {
    const unused = (): never => {
      throw new Error('the scenario was run again');
    };
    expect(hasOneSource(outage, unused)).toEqual([]);
    const lostRequests = causeTable([{ service: 'db', cause: 'election', ...NO_SOURCE, amount: 1 }]);
    const { summary } = outage.result;
    const causes = summary.causes && { ...summary.causes, lostRequests };
    const untraced = { ...outage, result: { ...outage.result, summary: { ...summary, causes } } };
    expect(failing(hasOneSource(untraced, () => run('')))).toEqual([
      'every loss has the only fault or change as its source',
    ]);
    expect(hasOneSource(untraced, () => outage)).toEqual([]);
  });

  it('report metrics that contradict each other, and a NaN', () => {
    expect([...consistent(outage), ...wellFormed(outage)]).toEqual([]);
    const metrics = new Map([...outage.metrics, ['availability.requests.failed', 0.5]]);
    expect(failing(consistent({ ...outage, metrics }))).toContain('metrics of the same events agree');
    expect(failing(wellFormed({ ...outage, run: { ...outage.run, events: Number.NaN } }))).toEqual(['no value is NaN']);
  });

  it('report an imbalance of load, but not one request more on a node', () => {
    const side = (cv: number) => () => new Map(Object.entries({ 'load.db.cv': cv, 'load.db.stddev': 200 * cv }));
    expect(sameMetrics('same', [side(0), side(0.0025)], 1, () => true)).toEqual([]);
    expect(sameMetrics('same', [side(0), side(0.03)], 1, () => true)).toHaveLength(1);
  });

  it('tell a systematic difference from chance', () => {
    const side = (length: string, offset: number) => (seed: number) =>
      run(`faults: [{crash: all nodes, at: 10s, for: ${length}}]`, seed + offset, '1min').metrics;
    const compared = (name: string) => name === 'downtime.seconds' || name.startsWith('latency.');
    expect(sameMetrics('same', [side('20s', 0), side('20s', 100)], 1, compared)).toEqual([]);
    const different = sameMetrics('same', [side('20s', 0), side('30s', 100)], 1, compared);
    expect(different.map(({ detail }) => detail.split(':')[0])).toContain('downtime.seconds');
  });
});
