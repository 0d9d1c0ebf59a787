import { describe, expect, it } from 'vitest';
import { parseScenario } from '../../../../src/scenario/parse-scenario.ts';
import { printScenario } from '../../../../src/scenario/print/print-scenario.ts';
import { runText } from '../../../engine/service-runtime/run-text.ts';
import { compiled } from '../../../scenario/describe-system.ts';

const CHECKS = 'healthChecks: {every: 2s, timeout: 1s, unhealthyAfter: 3, healthyAfter: 2}';

/** The first pause ejects web-1 for 5 min. Later web-2 stops, so requests succeed only if web-1 has returned. */
const system = (earlyReturn: string, pause: string, checks = CHECKS): string => `duration: 100s
controlPlane: off
services:
  web: {kind: pool, instances: 2, serviceTime: 1ms, outlierEjection: {consecutiveFailures: 3, baseTime: 5min, maxShare: 50%, earlyReturn: ${earlyReturn}}, ${checks}}
clients: {users: {target: web, arrivals: {constant: 20/s}, timeout: 200ms, retry: none}}
faults: [{pause: web-1, at: 10s, for: ${pause}}, {pause: web-2, at: 50s, for: 50s}]`;

/** Without web-1, the 1,000 requests of the last 50 s fail. */
function hasReturned(text: string): boolean {
  const { attempted, ok } = runText(text, 1).availability.counts;
  return attempted - ok < 500;
}

describe('the early return of an ejected server', () => {
  it.each([
    ['never', '2s', false],
    ['never', '20s', false],
    ['passed-check', '2s', true],
    ['passed-check', '20s', true],
    ['recovery', '2s', false],
    ['recovery', '20s', true],
  ])('with %s, after a pause of %s: %s', (earlyReturn, pause, expected) => {
    expect(hasReturned(system(earlyReturn, pause))).toBe(expected);
    expect(hasReturned(system(earlyReturn, pause, CHECKS.replace('{', '{countFrom: end, ')))).toBe(expected);
  });

  it('needs health checks, and says so', () => {
    const text = system('passed-check', '2s', '');
    expect(hasReturned(text)).toBe(false);
    expect(
      parseScenario({ name: 'test', text: `name: test\n${text}`, sha256: '' }).warnings.map(({ message }) => message),
    ).toEqual([expect.stringMatching(/earlyReturn has no effect.*no health checks/)]);
  });

  it('is printed unless it is the default', () => {
    expect(printScenario(compiled(system('recovery', '2s')))).toContain('earlyReturn: recovery');
    expect(printScenario(compiled(system('never', '2s')))).not.toContain('earlyReturn');
  });
});
