/** The keys that choose the policies on the path of a request, and their metrics. */
import { describe, expect, it } from 'vitest';
import { whyNeverIdle, whyNoFastForward, whyPastMatters } from '../../src/scenario/memory/shortcuts.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../src/simulation/run-scenario.ts';
import { compiled, messagesOf } from './describe-system.ts';

const textOf = (pool: string, client = '', rest = ''): string => `duration: 10s
services:
  web: {kind: pool, instances: 2, node: {cores: 1}, serviceTime: {exponential: 20ms}, ${pool}}
  ${rest}
clients:
  users: {target: web, arrivals: {poisson: 90/s}, ${client}}`;

const runOf = (...parts: Parameters<typeof textOf>) => runScenario(compiled(textOf(...parts)), 1);

describe('a built-in key is short for its policy', () => {
  it.each([
    [['shedding: {expectedWait: 50ms}'], ['admission: {expected-wait: {wait: 50ms}}']],
    [
      ['queue: 1', 'retry: {budget: {share: 5%, minimum: 0/s}}'],
      ['queue: 1', 'retry: {policy: {retry-budget: {share: 5%, minimum: 0/s}}}'],
    ],
    [
      ['', 'hedge: {after: 80%, budget: 10%}'],
      ['', 'hedge: {policy: {after-delay: {quantile: 80%, budget: 10%}}}'],
    ],
  ] as [[string, string?], [string, string?]][])('%j', (short, long) => {
    const { fingerprint } = runOf(...short);
    expect(runOf(...long).fingerprint).toBe(fingerprint);
    expect(runOf(short[0].startsWith('queue') ? short[0] : '').fingerprint).not.toBe(fingerprint);
  });
});

describe('the loser of a hedge', () => {
  it('is cancelled more often, the later that is allowed', () => {
    const [never, queued, inService] = ['never', 'queued', 'in-service'].map(
      (when) => runOf('', `hedge: {after: 30ms, budget: 10%, cancel: ${when}}`).pools?.web.counts.cancelled ?? 0,
    );
    expect(never).toBe(0);
    expect(queued).toBeGreaterThan(0);
    expect(inService).toBeGreaterThan(queued);
  });
});

describe('a token bucket', () => {
  it.each([
    ['kind: pool, instances: 2, serviceTime: 1ms'],
    ['kind: replicated-store, consensus: raft, instances: 1'],
    ['kind: queue, instances: 1'],
  ])('is emptied by failures and refilled by successes of {%s}', (target) => {
    const tokensWith = (faultAt: string): number => {
      const call =
        '{target: db, timeout: 2s, attemptTimeout: 100ms, retry: {attempts: 3, policy: {token-bucket: {capacity: 5, refill: 1}}}}';
      const fault = `faults: [{stop: nodes of db, at: ${faultAt}}]`;
      const text = `${textOf(`concurrency: 500, calls: [${call}]`, '', `db: {${target}}`).replace('90/s', '20/s')}\n${fault}`;
      const { policies } = runScenario(compiled(text), 1) as { policies?: Record<string, { tokens: number }> };
      return policies?.web.tokens ?? Number.NaN;
    };
    expect(tokensWith('0s')).toBeLessThan(1);
    expect(tokensWith('0s, for: 1s')).toBeGreaterThan(1);
  });
});

describe('a scenario', () => {
  it.each([
    ['queue: srpt, admission: expected-wait', 'hedge: {cancel: in-service}', [false, false]],
    ['admission: adaptive-limit', '', [true, true]],
    ['', 'retry: {policy: token-bucket}', [true, true]],
    ['', 'hedge: {policy: after-delay}', [true, true]],
    ['operations: [{at: 1s, scale: 1}]', '', [false, true]],
  ])('with {%s} and {%s} rules out fast-forwards and estimates: %j', (pool, client, expected) => {
    const scenario = compiled(textOf(pool, client));
    expect(
      [whyNoFastForward, whyPastMatters].map((why) => /policy|operation|discipline/.test(why(scenario) ?? '')),
    ).toEqual(expected);
  });

  it('skips no idle time while a retry policy counts calls', () => {
    const scenario = compiled(`duration: 1d
services: {db: {kind: replicated-store, consensus: raft, instances: 3}}
clients: {probes: {kind: probe, target: db, every: 1s, retry: {policy: token-bucket}}}`);
    expect(whyNeverIdle(scenario)).toBe('the retry policy of probes keeps tokens that only calls change');
  });

  it('knows the metrics of the policies that it uses, and no others', () => {
    const expectation = '\nexpect: [policies.web.limit > 1]';
    expect(messagesOf(textOf('admission: adaptive-limit') + expectation)).toEqual([]);
    expect(messagesOf(textOf('queue: srpt') + expectation)).toHaveLength(1);
  });

  it.each([
    [textOf('', 'retry: {budget: 5%, policy: token-bucket}'), '`policy` replaces it'],
    [textOf('', 'hedge: {after: 5ms, policy: after-delay}'), '`policy` replaces it'],
    [
      textOf('calls: [{target: api, hedge: {cancel: in-service}}]', '', 'api: {kind: external}'),
      'only calls to a pool',
    ],
    [textOf('queue: srpt').replace('serviceTime', 'waitTime'), 'does not see waitTime'],
  ])('warns of a setting without effect: %#', (text, reason) => {
    const { warnings } = parseScenario({ name: 'test.yaml', text: `name: test\n${text}`, sha256: '' });
    expect(warnings.map(({ message }) => message).join('\n')).toContain(reason);
  });
});
