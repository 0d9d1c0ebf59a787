import { describe, expect, it } from 'vitest';
import { summarizeObjective } from '../../../src/engine/measure/objective/objective.ts';
import { runText } from '../service-runtime/run-text.ts';

describe('an objective', () => {
  it('counts the requests of skipped time', () => {
    const store = (duration: string): string => `duration: ${duration}
objective: 99% within 3ms
services: {db: {kind: replicated-store, consensus: raft, instances: 3, zones: 3}}
clients: {users: {target: db, arrivals: {poisson: 5/s}, mix: {write: 100%}, timeout: 5s}}`;
    const skipped = runText(store('1d'));
    const [all, sample] = [skipped, runText(store('10min'), 1, { skip: false })].map((run) =>
      summarizeObjective([run.objective]),
    );
    expect(skipped.skippedSeconds).toBeGreaterThan(70_000);
    expect(all?.requests).toBe(skipped.availability.counts.attempted);
    expect(sample?.attained).toBeGreaterThan(0.02);
    expect(sample?.attained).toBeLessThan(0.98);
    expect(Math.abs((all?.attained ?? 0) - (sample?.attained ?? 0))).toBeLessThan(0.1);
  });
});
