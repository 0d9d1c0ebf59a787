import { describe, expect, it } from 'vitest';
import { summarize } from '../../../../src/engine/measure/summarize.ts';
import { nearThresholdSentence } from '../../../../src/report/sections/alerts.ts';
import { runText } from '../../run-text.ts';
import { extrapolatedShare, fastForwarded, pairedRuns } from './paired-runs.ts';

/** Two M/M/1 queues that serve ten requests a second each. */
const queues = (duration: string, rest: string): string => `
name: queues
duration: ${duration}
topology: {nodes: 2, node: {cores: 1}}
services: {web: {kind: pool, serviceTime: {exponential: 100ms}, queue: 300, balancer: random}}
${rest}`;

describe('bursts of queueing in extrapolated time', () => {
  it('fire alerts on queue length and latency about as often as in a full simulation', () => {
    const { fast, full } = pairedRuns(
      queues(
        '12h',
        `clients: {users: {target: web, arrivals: {poisson: 10/s}}}
alerts:
  slow: {expr: p99 > 1200ms, window: 1min}
  median: {expr: p50 > 170ms, window: 1min}
  queued: {expr: queue > 1.4, window: 1min}`,
      ),
    );
    expect(extrapolatedShare(fast)).toBeGreaterThan(0.6);
    for (const name of ['slow', 'median', 'queued']) {
      const [estimated, exact] = [fast, full].map(({ alerts }) => alerts?.byName[name].firings ?? Number.NaN);
      expect(exact).toBeGreaterThan(40);
      // Three standard deviations of the difference of two counts.
      expect(Math.abs(estimated - exact), name).toBeLessThan(3 * Math.sqrt(estimated + exact));
    }
  });

  it('lead to a warning about the latency alerts that are near their thresholds, and about no others', () => {
    const warning = (alerts: string): string | undefined => {
      const clients = 'clients: {users: {target: web, arrivals: {poisson: 4/s}}}';
      return nearThresholdSentence(summarize([fastForwarded(queues('3h', `${clients}\nalerts: {${alerts}}`))]));
    };
    // The p99 is 576 ms.
    const others = 'never: {expr: p99 > 2s}, always: {expr: p99 > 100ms}, failing: {expr: errors > 1%}';
    expect(warning(`near: {expr: p99 > 650ms}, ${others}`)).toMatch(/: near \([\d.]+.% of the time\)\. Use/);
    expect(warning(others)).toBeUndefined();
  });

  it('are not extrapolated if a burst is likely to start a retry storm during the run', () => {
    /** Why time stands still in the first hours of a month, if it does. */
    const notice = (retry: string): string | undefined => {
      const users = `{target: web, arrivals: {poisson: 11/s}, timeout: 10s, attemptTimeout: 2500ms, retry: ${retry}}`;
      let reason: string | undefined;
      runText(queues('30d', `clients: {users: ${users}}`), 1, {
        fastForward: 'always',
        onSlowRun: (unskipped) => {
          reason = unskipped.reason;
        },
        onProgress: (share) => share < 0.003,
      });
      return reason;
    };
    expect(notice('{attempts: 4, budget: unlimited}')).toMatch(/could tip web into overload/);
    expect(notice('{attempts: 1}') ?? '').not.toMatch(/could tip/);
  });

  it('are the cause of probes that time out', () => {
    const run = fastForwarded(
      queues(
        '6h',
        'clients: {users: {target: web, arrivals: {poisson: 12/s}}, probes: {kind: probe, target: web, every: 5s, timeout: 1200ms}}',
      ),
    );
    const overloads = run.incidents.filter(({ cause }) => cause === 'overload');
    expect(extrapolatedShare(run)).toBeGreaterThan(0.4);
    expect(overloads.length).toBeGreaterThan(0.7 * run.incidents.length);
  });
});
