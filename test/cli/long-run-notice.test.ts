import { describe, expect, it } from 'vitest';
import { longRunNotice } from '../../src/cli/long-run-notice.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';

function parse(arrivals: string, rest = 'duration: 1y') {
  const text = `name: pool
runs: 1
topology: {nodes: 4}
services: {web: {kind: pool, serviceTime: 10ms}}
clients: {users: {target: web, arrivals: ${arrivals}}}
${rest}`;
  const parsed = parseScenario({ name: 'pool.yaml', text, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  return { scenario: parsed.scenario, warnings: parsed.warnings.map(({ message }) => message) };
}

describe('the notice of a long run', () => {
  const steady = parse('{poisson: 100/s}');

  it('is not given for a year that is fast-forwarded', () => {
    expect(steady.warnings).toEqual([]);
    expect(longRunNotice([steady.scenario], true)).toBeUndefined();
  });

  it('blames --no-skip', () => {
    expect(longRunNotice([steady.scenario], false)).toMatch(
      /^this run will take roughly 3 ?h of CPU time, because --no-skip/,
    );
  });

  it('names the tier that is near saturation at the daily peak', () => {
    const { scenario } = parse('{diurnal: {low: 100/s, high: 1550/s}}', 'duration: 100d');
    expect(longRunNotice([scenario], true)).toMatch(/because the cores of web are near saturation 1\d.* of the time/);
  });

  it('adds up the variants of a comparison, and counts their faults', () => {
    const { scenario } = parse(
      '{poisson: 100/s}',
      'duration: 1y\nfaults: [{crash: each node, mtbf: 1d, repair: 1min}]',
    );
    expect(longRunNotice([scenario], true)).toBeUndefined();
    expect(longRunNotice(new Array(20).fill(scenario), true)).toMatch(
      /^these 20 runs .* about 1.459 faults and planned changes/,
    );
  });
});

it('warns of a forced fast-forward that is not possible', () => {
  const { warnings } = parse('{on-off: {rate: 10/s, on: 1s, off: 1s}}', 'duration: 1h\nfastForward: always');
  expect(warnings).toEqual([
    'this scenario cannot be fast-forwarded, because users has on-off arrivals, which have no steady rate',
  ]);
});
