/** The rules of failure detectors: each reports a detector that breaks it, and none reports a correct one in an ordinary scenario. */
import { describe, expect, it } from 'vitest';
import type { DetectionAlgorithm } from '../../../src/algorithms/detection/detector.ts';
import { detectionAlgorithms, withDetection } from '../../../src/algorithms/detection/registry.ts';
import type { SwimMessage } from '../../../src/algorithms/detection/swim/messages.ts';
import { PERIOD } from '../../../src/algorithms/detection/swim/timers.ts';
import type { ParameterValues } from '../../../src/core/parameters.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';

type Create = DetectionAlgorithm['create'];

interface Setting {
  readonly minutes?: number;
  readonly drift?: string;
  readonly tls?: boolean;
}

/** The faults must have ended a minute before the end. */
function violationsOf(detector: string, faults: readonly string[], options: string, setting: Setting = {}): string {
  const { minutes = 3, drift = '20ppm', tls = false } = setting;
  const text = `
name: rules
duration: ${minutes}min
topology: {nodes: 5, node: {clock: {drift: ${drift}}}}
services:
  members: {kind: membership, detector: {${detector}: {${options}}}${tls ? ', transport: stream' : ''}}
faults: [${faults.map((fault) => `{${fault}}`).join(', ')}]
verify: {liveness: {after: ${minutes - 1}min, within: 59s}}
${tls ? 'security: {traffic: {members: mutual-tls}}' : ''}`;
  const parsed = parseScenario({ name: '', text, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  return runScenario(parsed.scenario, 1)
    .violations.map(({ property, detail }) => `${property}: ${detail}`)
    .join('\n');
}

/** The violations of a detector that keeps its declared guarantees, but is created by `alter`. */
function altered(name: string, alter: (create: Create) => Create, faults: readonly string[], options = ''): string {
  const detector = detectionAlgorithms.get(name)!;
  expect(violationsOf(name, faults, options)).toBe('');
  return withDetection({ ...detector, create: alter(detector.create) }, () => violationsOf(name, faults, options));
}

const secretly =
  (secret: ParameterValues) =>
  (create: Create): Create =>
  (environment, options) =>
    create(environment, { ...options, ...secret });

const CRASH = ['crash: n1, at: 30s, for: 40s'];

describe('a verdict', () => {
  it.each([
    ['repeated', (peer: number) => peer, /detector-accuracy: .* marked n1 as failed, which was its verdict already/],
    ['about the member itself', (_: number, self: number) => self, /detector-accuracy: .* marked itself as failed/],
  ])('is reported if it is %s', (_, second, expected) => {
    const alter =
      (create: Create): Create =>
      (environment, options) =>
        create(
          {
            ...environment,
            judge(peer, standing) {
              for (const subject of [peer, second(peer, environment.self)]) environment.judge(subject, standing);
            },
          },
          options,
        );
    expect(altered('phi-accrual', alter, CRASH, 'monitoredBy: 2')).toMatch(expected);
  });
});

describe('φ', () => {
  it.each<[string, ParameterValues, RegExp]>([
    ['normal', { threshold: 7.5 }, /marked n1 as failed .* at φ = 7\.500 with a threshold of 8/],
    ['normal', { threshold: 8.5 }, /marked n1 as failed .* at φ = 8\.500 /],
    ['exponential', { threshold: 7.9 }, /marked n1 as failed .* at φ = 7\.900 /],
    ['exponential', { window: 4 }, /marked n1 as failed .* at φ = /],
    ['exponential', { threshold: 30 }, /had not marked n1 as failed .* at φ = /],
  ])('with the %s estimate shows a detector that runs with %j', (estimate, secret, expected) => {
    expect(altered('phi-accrual', secretly(secret), CRASH, `estimate: ${estimate}`)).toMatch(expected);
  });
});

describe('a SWIM member', () => {
  it('is reported if it probes more than once per period', () => {
    const alter =
      (create: Create): Create =>
      (environment, options) =>
        create(
          { ...environment, setTimer: (id, delay) => environment.setTimer(id, id === PERIOD ? 0.9 * delay : delay) },
          options,
        );
    expect(altered('swim', alter, [])).toMatch(/swim-rules: .* more than one probe per period/);
  });

  it('is reported if confirmations do not shorten its suspicion', () => {
    const alter =
      (create: Create): Create =>
      (environment, options) => {
        const member = create(environment, options);
        const asOwn = (message: SwimMessage) =>
          'news' in message
            ? { ...message, news: message.news.map((news) => ({ ...news, from: environment.self })) }
            : message;
        return { ...member, receive: (from, message) => member.receive(from, asOwn(message as SwimMessage)) };
      };
    expect(altered('lifeguard', alter, CRASH)).toMatch(/swim-rules: .* after 24(\.\d+)? s of suspicion, not /);
  });
});

describe.each([
  ['fixed-timeout', ''],
  ['phi-accrual', 'window: 10'],
  ['phi-accrual', 'estimate: exponential'],
  ['phi-accrual', 'monitoredBy: 2'],
  ['lifeguard', ''],
])('%s %s is not reported', (name, options) => {
  it('with skipped time, restarts, pauses and clock faults', () => {
    const faults = [
      'crash: n1, at: 1h, for: 40s',
      'stop: n2, at: 3610s, for: 5s',
      'pause: n3, at: 2h, for: 30s',
      'crash: n4, at: 7225s, for: 40s',
      'clock-jump: n2, by: -1h, at: 3h',
      'clock-drift: n2, rate: 100000ppm, at: 4h, for: 20s',
      'isolate: n5, at: 14418s, for: 40s',
      'clock-rush: n3, by: 30s, at: 5h',
    ];
    expect(violationsOf(name, faults, options, { minutes: 360 })).toBe('');
  });

  it('over TLS', () => expect(violationsOf(name, CRASH, options, { tls: true })).toBe(''));

  it('with clocks that are up to 10 % off', () => {
    expect(violationsOf(name, CRASH, options, { drift: '100000ppm' })).toBe('');
  });
});
