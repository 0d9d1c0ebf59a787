/** What an alert window contains: the load before the run, the calls of other services, and at least two samples. */
import { describe, expect, it } from 'vitest';
import { MINUTE } from '../../../../src/core/time.ts';
import type { RunResult } from '../../../../src/engine/measure/result.ts';
import type { ClientSpec } from '../../../../src/engine/workload/client.ts';
import { pastRequests } from '../../../../src/engine/workload/past-requests.ts';
import { parseScenario } from '../../../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../../../src/simulation/run-scenario.ts';
import { runText } from '../../../simulation/run-text.ts';

function parse(text: string) {
  const parsed = parseScenario({ name: 'test', text, sha256: '' }, { force: true });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  return parsed;
}

const warningsOf = (text: string): string[] => parse(text).warnings.map(({ message }) => message);
const fired = ({ alerts }: RunResult): string[] =>
  Object.entries(alerts?.byName ?? {}).flatMap(([name, { firings }]) => (firings > 0 ? [name] : []));

describe('the load before the run', () => {
  // Ten seconds of errors are 0.28 % of an hour, and 4 % of the run.
  const scenario = (client: string, target = 'shop'): string => `name: history
duration: 4min
topology: {nodes: 2}
controlPlane: off
services:
  front: {kind: pool, nodes: n2, serviceTime: 1ms, calls: [{target: shop, timeout: 100ms, retry: none}]}
  shop: {kind: pool, nodes: n1, serviceTime: 1ms}
clients: {users: {target: ${target}, ${client}, timeout: 200ms, retry: none}}
faults: [{crash: n1, at: 2min, for: 10s}]
alerts:
  low: {service: shop, expr: errors > 0.1%, window: 1h}
  high: {service: shop, expr: errors > 0.6%, window: 1h}
  quiet: {service: shop, expr: requests < 5/s, window: 10min}
`;

  it.each([
    'arrivals: {poisson: 10/s}',
    'arrivals: {diurnal: {low: 10/s, high: 11/s}}',
    'arrivals: {on-off: {rate: 20/s, on: 1s, off: 1s}}',
    'concurrency: 10, think: 1s',
    'kind: probe, every: 100ms',
  ])('is known for {%s}, also behind another service', (client) => {
    expect(fired(runText(scenario(client)))).toEqual(['low']);
    expect(fired(runText(scenario(client, 'front')))).toEqual(['low']);
    expect(warningsOf(scenario(client, 'front'))).toEqual([]);
  });

  it.each([
    { kind: 'rates', source: '', steps: [{ at: 0, rate: 10 }] },
    { kind: 'rates', source: '', steps: [{ at: 1e6, rate: 10 }] },
    { kind: 'timestamps', source: '', times: Array.from({ length: 2400 }, (_, i) => i * 1e5) },
  ] as const)('is known for recorded $kind', (arrivals) => {
    const { scenario: base } = parse(scenario('arrivals: {poisson: 10/s}'));
    const clients = base.clients.map((client) => ({ ...client, arrivals }));
    expect(fired(runScenario({ ...base, clients }, 1))).toEqual(['low']);
  });

  it('follows the daily curve', () => {
    const arrivals = { kind: 'diurnal', low: 0, high: 100, period: 4 * MINUTE, peak: 0 };
    const past = pastRequests({ kind: 'open', arrivals } as ClientSpec);
    expect(past?.(4 * MINUTE)).toBeCloseTo(50 * 240, 6);
    expect(past?.(MINUTE)).toBeCloseTo(50 * 60 + (50 * 240) / (2 * Math.PI), 6);
  });
});

describe('a canary', () => {
  const scenario = (rule: string, startUp = ''): string => `name: canary
duration: 5min
topology: {nodes: 4}
services:
  shop:
    kind: pool
    serviceTime: 10ms${startUp}
    releases:
      - at: 30s
        strategy: {canary: {steps: [{share: 25%, for: 1min}]}}
        analysis: {rule: {${rule}}}
clients: {users: {target: shop, arrivals: {constant: 20/s}}}
`;
  const outcome = (text: string) => Object.values(runText(text).changes ?? {})[0].outcome;

  it('has the request rate of its own incarnation, however long the window', () => {
    expect(outcome(scenario('expr: requests < 3/s, window: 1h'))).toBe('done');
    expect(outcome(scenario('expr: requests < 8/s, window: 1h'))).toBe('rolled back');
  });

  it('has no request rate while it starts', () => {
    expect(outcome(scenario('expr: requests < 3/s, window: 20s', '\n    startUp: {readiness: 40s}'))).toBe('done');
  });

  it('is not rolled back by a window of one sample, which gets a warning', () => {
    const text = scenario('expr: requests < 8/s, window: 15s');
    expect(outcome(text)).toBe('done');
    expect(warningsOf(text)).toEqual([expect.stringContaining('rule can never fire')]);
  });
});

describe('a rate needs two samples', () => {
  const scenario = (alerts: string, scrape = '1min'): string => `name: samples
duration: 12min
topology: {nodes: 1}
controlPlane: off
services: {shop: {kind: pool, serviceTime: 5ms}}
clients: {users: {target: shop, arrivals: {constant: 1/s}, timeout: 1s, retry: none}}
monitoring: {scrapeInterval: ${scrape}, evaluationInterval: 1min}
alerts: ${alerts}
faults: [{crash: n1, at: 3min}]
`;

  it.each(['expr: errors > 5%, window: 1min', 'expr: p50 > 1ms, window: 30s', 'burnRate: 2, longWindow: 10min'])(
    'so {%s} never fires, and gets a warning',
    (rule) => {
      expect(fired(runText(scenario(`{a: {${rule}}}`)))).toEqual([]);
      expect(warningsOf(scenario(`{a: {${rule}}}`))).toEqual([expect.stringContaining('a can never fire')]);
    },
  );

  it('which two intervals always hold, and a gauge does not need', () => {
    const text = scenario('{a: {expr: errors > 5%, window: 2min}, b: {expr: up == 0, window: 1s}}');
    expect(fired(runText(text))).toEqual(['a', 'b']);
    expect(warningsOf(text)).toEqual([]);
  });

  it('which a window in between holds depending on the phase of the scrapes', () => {
    const text = scenario('{a: {expr: errors > 5%, window: 90s}}');
    const counts = Array.from({ length: 10 }, (_, seed) => fired(runText(text, seed)).length);
    expect(new Set(counts)).toEqual(new Set([0, 1]));
    expect(warningsOf(text)).toEqual([expect.stringContaining('a may miss incidents')]);
  });

  it('in a preset too', () => {
    expect(warningsOf(scenario('sre-workbook', '5min'))).toEqual([expect.stringContaining('burn-1h can never fire')]);
  });
});
