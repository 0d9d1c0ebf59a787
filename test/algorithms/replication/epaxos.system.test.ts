import { describe, expect, it } from 'vitest';
import { run, writes } from './epaxos-store.ts';

describe('EPaxos', () => {
  it('takes the slow path without a fast quorum, and stops waiting for one', () => {
    const faults = '{crash: n1 and n2 and n3, at: 0s}';
    const { store } = run({
      nodes: 7,
      latency: '10ms',
      load: `${writes(20, 1e6)}, timeout: 5s`,
      faults,
      duration: '10s',
    });
    expect(store('fastPathShare')).toBe(0);
    expect(store('commitP50')).toBeLessThan(0.06);
  });

  it('stops aborting commands when round trips are longer than recoveryTimeout', () => {
    const { availability } = run({
      nodes: 5,
      latency: '400ms',
      options: 'recoveryTimeout: 300ms..600ms, heartbeatInterval: 50ms',
      load: `${writes(5, 1e6)}, timeout: 10s`,
      duration: '30s',
    });
    expect(availability).toBe(1);
  });

  it('executes later than it commits with one hot key, but not ever later', () => {
    const [short, long] = ['3s', '12s'].map((duration) =>
      run({ nodes: 5, latency: '20ms', load: writes(200, 1), duration, more: 'verify: {logs: true}' }),
    );
    expect(long.store('fastPathShare')).toBeLessThan(0.5);
    expect(long.store('executionP50')).toBeGreaterThan(1.1 * long.store('commitP50'));
    expect(long.store('executionP99')).toBeLessThan(1.3 * short.store('executionP99'));
    expect(long.availability).toBe(1);
  });

  it('measures the same fast path and latencies when time is skipped', () => {
    const parts = {
      nodes: 3,
      load: writes(2, 100),
      faults: '{crash: n1, at: 1min, for: 3min}',
      duration: '10min',
      more: '',
    };
    const [skipped, simulated] = [true, false].map((skip) => run(parts, { skip }));
    expect(skipped.result.skippedSeconds).toBeGreaterThan(200);
    for (const name of ['fastPathShare', 'commitP50', 'executionP50'])
      expect(skipped.store(name) / simulated.store(name)).toBeCloseTo(1, 1);
  });
});
