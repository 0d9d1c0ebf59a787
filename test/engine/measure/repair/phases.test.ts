import { describe, expect, it } from 'vitest';
import { run, scenario } from './repaired-store.ts';

describe('a repair', () => {
  it('is noticing, deciding and doing: of a machine that is restarted', () => {
    const { repair } = run(scenario('{crash: n1, at: 10min}', 'repair: {dead: {do: restart}}'));
    expect(repair?.actions).toEqual({ restart: { needed: 1, needless: 0 } });
    // Swarm: silent after 10 to 16 s, given up 5 s later.
    expect(repair?.phases.noticing).toBeGreaterThan(10);
    expect(repair?.phases.noticing).toBeLessThan(16.1);
    expect(repair?.phases.deciding).toBeCloseTo(5, 1);
    expect(repair?.phases.doing).toBe(60);
    expect(repair?.unrepaired).toBe(0);
  });

  it('is what a service waits for that has lost its majority, and not while it chooses another leader', () => {
    const people = 'repair: {dead: {when: silent, do: {page: {reacts: 5min, takes: 10min}}}}';
    const lost = run(scenario('{crash: n1 and n2, at: 10min}', people)).repair?.downtime;
    expect(lost?.noticing).toBeGreaterThan(8);
    expect(lost?.deciding).toBeCloseTo(300, 0);
    expect(lost?.doing).toBeGreaterThan(590);
    expect(lost?.otherwise).toBeLessThan(15);
    const led = run(scenario('{crash: leader of store, at: 10min}', people)).repair?.downtime;
    expect(led).toMatchObject({ noticing: 0, deciding: 0, doing: 0 });
  });

  it('was needless where the machine was well', () => {
    const early = 'repair: {dead: {when: silent, do: {page: {reacts: 10min, takes: 10min}}}}';
    const { repair } = run(scenario('{crash: n1, at: 10min, for: 1min}', early));
    expect(repair?.actions).toEqual({ page: { needed: 0, needless: 1 } });
    expect(repair?.timeToRepair.count).toBe(0);
  });
});
