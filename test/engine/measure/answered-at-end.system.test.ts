/** The metric `answeredAtEnd`: the availability in the last tenth of a run. */
import { expect, it } from 'vitest';
import { lookUpMetric } from '../../../src/engine/measure/metrics.ts';
import { summarize } from '../../../src/engine/measure/summarize.ts';
import { measureRun } from '../../../src/simulation/compare/measure-run.ts';
import { evaluateAll } from '../../../src/simulation/expectation.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { scenarioOf } from './overview/run-text.ts';

const web = (rest: string) =>
  scenarioOf(`duration: 100s
topology: {nodes: 1}
services: {web: {kind: pool, serviceTime: 1ms}}
clients: {users: {target: web, arrivals: {constant: 50/s}, timeout: 200ms, retry: none}}
${rest}`);

it.each([
  ['', 1],
  ['faults: [{pause: nodes of web, at: 10s, for: 60s}]', 1],
  ['faults: [{pause: nodes of web, at: 92s, for: 4s}]', 0.6],
  ['faults: [{pause: nodes of web, at: 50s, for: 60s}]', 0],
])('is a metric of every compared run: %s', (faults, share) => {
  expect(measureRun(web(faults), 1)?.metrics.answeredAtEnd).toBeCloseTo(share, 1);
});

it('can be expected, and is the mean of the runs', () => {
  const lasting = web('faults: [{pause: nodes of web, at: 50s, for: 60s}]\nexpect: [answeredAtEnd >= 99%]');
  const summary = summarize([runScenario(lasting, 1), runScenario(web(''), 2)]);
  expect(evaluateAll(lasting.expect, summary, 1)).toMatchObject([{ value: 0.5, pass: false }]);
});

it.each([
  [
    'skipped',
    `duration: 20min
topology: {nodes: 3}
services: {store: {kind: replicated-store, consensus: raft}}
clients: {probes: {target: store, kind: probe, every: 1s}}
faults: [{crash: nodes of store, at: 1100s, for: 30s}]`,
  ],
  [
    'extrapolated',
    `duration: 1h
fastForward: always
topology: {nodes: 1}
services: {web: {kind: pool, serviceTime: 1ms}}
clients: {users: {target: web, arrivals: {poisson: 50/s}, timeout: 200ms, retry: none}}
faults: [{pause: nodes of web, at: 55min, for: 90s}]`,
  ],
])('counts the requests of %s time', (_, text) => {
  const [short, full] = [true, false].map((skip) => runScenario(scenarioOf(text), 1, { skip })!);
  expect(short.events).toBeLessThan(full.events / 2);
  const [estimated, exact] = [short, full].map((run) => lookUpMetric(summarize([run]), 'answeredAtEnd')!);
  expect(exact).toBeLessThan(0.8);
  expect(Math.abs(estimated - exact)).toBeLessThan(0.02);
});
