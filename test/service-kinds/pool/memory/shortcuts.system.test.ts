/** A memory limit in extrapolated time, in estimates and in the remedies. */
import { expect, it } from 'vitest';
import { renderSummary } from '../../../../src/report/text/summary.ts';
import { whyNoFastForward } from '../../../../src/scenario/memory/shortcuts.ts';
import { chooseMethod } from '../../../../src/simulation/shortcuts/choose-method.ts';
import type { Estimation } from '../../../../src/simulation/shortcuts/incidents/summarize/estimation.ts';
import {
  originsThatEscalate,
  sensitivitiesOf,
} from '../../../../src/simulation/shortcuts/incidents/summarize/sensitivities.ts';
import { pilot, reasonOf, resultOf } from '../../../simulation/shortcuts/incidents/estimated.ts';
import { runText, scenarioOf } from '../run-text.ts';

/** 100 requests fit, and a server gets 20 a second, so a stall fills it in 5 s. */
const system = (top: string, perRequest = '6MiB') => `${top}
services:
  web: {kind: pool, instances: 2, serviceTime: 5ms, concurrency: 200, startUp: {readiness: 10s},
    memory: {limit: 1GiB, base: 424MiB, perRequest: ${perRequest}}, calls: [{target: api, timeout: 1min}]}
  api: {kind: pool, instances: 1, waitTime: 20ms, concurrency: 10000}
clients: {users: {target: web, arrivals: {constant: 40/s}, timeout: 1min, retry: none}}`;

const ONE_STALL = 'faults: [{pause: api-1, at: 10min, for: 30s}]';
const YEAR = 'duration: 1y\nfaults: [{pause: api-1, mtbf: {exponential: 30d}, repair: 30s}]';
let fullRun: ReturnType<typeof runText> | undefined;
/** The arrivals are constant, so a stall costs the same at any time. */
const inFull = () =>
  (fullRun ??= runText(system(`duration: 3min\nfastForward: never\n${ONE_STALL.replace('10min', '30s')}`)));

let ofYear: readonly Estimation[] | undefined;
const estimateYear = () => (ofYear ??= pilot(scenarioOf(system(YEAR))));

it('has the kills and the losses of a full run in a fast-forward', () => {
  const full = inFull();
  const fast = runText(system(`duration: 30min\nfastForward: always\n${ONE_STALL}`));
  expect(fast.result.fastForward?.extrapolatedSeconds).toBeGreaterThan(15 * 60);
  // Both servers die after 5 s, and again 5 s after their start of 10 s and the discovery delay.
  expect([full.result.pools?.web.memoryKills, fast.result.pools?.web.memoryKills]).toEqual([4, 4]);
  expect(fast.lost / full.lost).toBeCloseTo(1, 1);
});

it('simulates the time in which a fault lets bursts reach the limit', () => {
  // A server is 47 % busy, and 70 % during the crash. Of 50,000 requests an hour, 0.7⁴⁰ then find 40 others there.
  const { result } = runText(`duration: 1h
fastForward: always
services:
  web: {kind: pool, instances: 3, node: {cores: 1}, serviceTime: {exponential: 50ms}, balancer: random,
    memory: {limit: 100MiB, base: 60MiB, perRequest: 1MiB}}
clients: {users: {target: web, arrivals: {poisson: 28/s}, timeout: 1min, retry: none}}
faults: [{crash: web-1, at: 20min, for: 40min}]`);
  expect(result.fastForward?.extrapolatedSeconds).toBeGreaterThan(10 * 60);
  expect(result.fastForward?.extrapolatedSeconds).toBeLessThan(22 * 60);
});

it('estimates a year in which only faults reach the limit', () => {
  expect(chooseMethod(scenarioOf(system(YEAR))).name).toBe('incidents');
  const estimations = estimateYear();
  expect(reasonOf(estimations)).toBeUndefined();
  expect(estimations[0].total('lost') / ((365 / 30) * inFull().lost)).toBeCloseTo(1, 0.6);
});

it('names the memory as the bottleneck of an estimate', () => {
  const summary = renderSummary(resultOf(estimateYear()[0]), { color: false, width: 80, isBrief: true });
  expect(summary).toMatch(/^ {2}Bottleneck +web: out of memory /m);
});

it.each([YEAR, 'duration: 1y'])('uses no shortcut if chance reaches the limit (case %#)', (top) => {
  // Six requests fit, and half a request is there on average: Erlang's B formula gives 10⁻⁵ for each of 10⁹ requests.
  const scenario = scenarioOf(system(top, '100MiB'));
  expect(chooseMethod(scenario)).toMatchObject({ name: 'sequential', reason: expect.stringContaining('memory') });
  expect(whyNoFastForward(scenario)).toContain('fills the memory of a server of web');
});

it.each([
  ['has killed servers', '30s'],
  ['ends before the memory is full', '3s'],
])('does not extrapolate the repair time of a stall that %s', (_, repair) => {
  const text = system(YEAR.replace('30s', repair)).replace('timeout: 1min, retry', 'timeout: 2s, retry');
  const [estimation] = pilot(scenarioOf(text)) as readonly Estimation[];
  expect(sensitivitiesOf(estimation).map(({ parameter }) => parameter)).toEqual(['rate']);
  expect(originsThatEscalate(estimation)).toHaveLength(1);
});

it.each([
  ['saturates', '150/s', ['rate']],
  ['does not saturate', '20/s', ['rate', 'repair time']],
])('without a limit, judges by the causes whether a crash %s the other server', (_, rate, parameters) => {
  const text = `duration: 1y
services: {web: {kind: pool, instances: 2, node: {cores: 1}, serviceTime: 10ms, healthChecks: {every: 1s}}}
clients: {users: {target: web, arrivals: {constant: ${rate}}, timeout: 1s, retry: none}}
faults: [{crash: web-1, mtbf: {exponential: 30d}, repair: 30s}]`;
  const [estimation] = pilot(scenarioOf(text)) as readonly Estimation[];
  expect(sensitivitiesOf(estimation).map(({ parameter }) => parameter)).toEqual(parameters);
});
