import { expect, it } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { wholeRunsWarning, withWholeRuns } from '../../src/scenario/whole-runs.ts';
import { runText, scenarioOf } from '../simulation/run-text.ts';

const METRIC = 'compression.store.bytesSent';

const fileOf = (duration: string, expected = ''): string => `
name: quiet
duration: ${duration}
topology: {nodes: 3}
services: {store: {kind: replicated-store, consensus: raft}}
compression: {store: lz4}
clients: {probes: {kind: probe, target: store, every: 1s}}
expect: [${expected}]`;

it('a run skips no time if an expectation needs a whole run', () => {
  expect(runText(fileOf('1min')).skippedSeconds).toBeGreaterThan(0);
  expect(runText(fileOf('1min', `${METRIC} > 0`)).skippedSeconds).toBe(0);
});

it('a command can ask for such a metric', () => {
  const scenario = scenarioOf(fileOf('1min'));
  expect(withWholeRuns(scenario, { metrics: ['availability.time'] })).toBe(scenario);
  expect(withWholeRuns(scenario, { metrics: [METRIC] }).wholeRunsFor).toBe(METRIC);
  expect(wholeRunsWarning([scenario], { metrics: [METRIC] })).toBeUndefined();
});

it('the variants that a command loads later get whole runs too', () => {
  const parsed = parseScenario({ name: 'test', text: fileOf('1min'), sha256: '' }, { asked: { metrics: [METRIC] } });
  expect(parsed.ok && parsed.scenario.wholeRunsFor).toBe(METRIC);
});

it('a run that is too long gets a warning instead', () => {
  const scenario = scenarioOf(fileOf('365d', `${METRIC} > 0`));
  expect(scenario.wholeRunsFor).toBeUndefined();
  expect(wholeRunsWarning([scenario])).toMatch(/bytesSent is not measured.*--no-skip/);
});
