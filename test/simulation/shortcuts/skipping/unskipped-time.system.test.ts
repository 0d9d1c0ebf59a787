import { describe, expect, it } from 'vitest';
import { parseScenario } from '../../../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../../../src/simulation/run-scenario.ts';
import type { UnskippedTime } from '../../../../src/simulation/shortcuts/skipping/unskipped-time.ts';

function noticesOf(rest: string, options = '{}'): UnskippedTime[] {
  const text = `name: notice\nduration: 5h\ntopology: {nodes: 3}
services: {store: {kind: replicated-store, consensus: raft, options: ${options}}}\n${rest}`;
  const parsed = parseScenario({ name: 'test', text, sha256: '' }, { force: true });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  const told: UnskippedTime[] = [];
  runScenario(parsed.scenario, 1, { onSlowRun: (notice) => told.push(notice) });
  return told;
}

const HOUR = 3_600_000_000;
const PROBES = 'clients: {probes: {kind: probe, target: store, every: 10s}}';
const SLOW_ELECTION = '{electionTimeout: 1000d..2000d, heartbeatInterval: 100d}';

describe('a notice', () => {
  it('is told every hour, with what keeps simulated time from being skipped, since when and until when', () => {
    const told = noticesOf(`${PROBES}\nfaults: [{slow-disk: n2, at: 1h, for: 130min}]`);
    expect(told.length).toBe(2);
    const [{ reason, since, now, until }] = told;
    expect(reason).toMatch(/^a fault is active \(.*n2.*\)$/);
    expect(Math.abs(since - HOUR)).toBeLessThan(60_000_000);
    expect(Math.abs(now - since - HOUR)).toBeLessThan(1_000_000);
    expect(until).toBe((1 + 130 / 60) * HOUR);
  });

  it('is none where simulated time is skipped, be it without a quorum', () => {
    expect(noticesOf(`${PROBES}\nfaults: [{crash: n1 and n2, at: 1h, for: 3h}]`)).toEqual([]);
  });

  it('does not blame the replicas that are down if none is', () => {
    const [{ reason }] = noticesOf(`${PROBES}\nfaults: [{kill: leader of store, at: 1min, for: 1s}]`, SLOW_ELECTION);
    expect(reason).toBe('store has no leader');
  });

  it('names a store without a quorum whose clients never pause', () => {
    const [{ reason }] = noticesOf(
      'clients: {web: {target: store, arrivals: {constant: 2/s}, timeout: 2s, mix: {write: 100%}}}\nfaults: [{crash: n1 and n2, at: 1h, for: 3h}]',
    );
    expect(reason).toBe('store has no leader, while only n3 runs');
  });
});
