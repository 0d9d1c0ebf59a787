import { describe, expect, it } from 'vitest';
import { constantSpec } from '../../../src/core/distributions/distribution.ts';
import type { FaultSpec } from '../../../src/engine/faults/fault.ts';
import { prepareFault } from '../../../src/engine/faults/prepare-fault.ts';
import { scheduleFaults } from '../../../src/engine/faults/schedule-faults.ts';
import { createStreams } from '../../../src/engine/faults/streams.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { createOccurrenceDrawer } from '../../../src/simulation/shortcuts/fault-schedule/draw-occurrences.ts';
import { createFakeWorld, topology } from './fake-world.ts';
import { faultSpec } from './fault-spec.ts';

function failuresOf(spec: FaultSpec, end: number) {
  const world = createFakeWorld(1);
  scheduleFaults(world, [spec], 0, end);
  world.kernel.run(end);
  return world.observations.filter(({ phase }) => phase === 'start');
}

const FIXED = { type: 'mtbf', mtbf: constantSpec(100), repair: constantSpec(10) } as const;
const RANDOM = {
  type: 'mtbf',
  mtbf: { kind: 'exponential', mean: 2000 },
  repair: { kind: 'exponential', mean: 300 },
} as const;

const parse = (keys: string) => {
  const text = `name: Test\nduration: 1d\nservices: {m: {kind: pool, instances: 2, serviceTime: 1ms}}\nclients: {probes: {kind: probe, target: m, every: 1min}}\nfaults: [{crash: each node of m, ${keys}}]`;
  return parseScenario({ name: 'machines.yaml', text, sha256: '' }, {});
};

describe('repairConcurrency', () => {
  it('repairs failures in their order, and gives a zone one repairer', () => {
    const spec = faultSpec('outage', ['each zone in region eu'], { schedule: { ...FIXED, repairConcurrency: 2 } });
    expect(failuresOf(spec, 200).map(({ description, until }) => `${description} until ${until}`)).toEqual([
      'outage of zone a until 110',
      'outage of zone b until 110',
      'outage of zone c (waits for a repairer) until 120',
    ]);
  });

  it('changes nothing with a repairer for each machine', () => {
    const failures = (schedule: FaultSpec['schedule']) =>
      failuresOf(faultSpec('crash', ['each node'], { schedule }), 50_000);
    expect(failures({ ...RANDOM, repairConcurrency: 1000 })).toEqual(failures(RANDOM));
  });

  it.each<[string, Partial<FaultSpec>]>([
    ['random times', {}],
    ['equal times', { schedule: { ...FIXED, repairConcurrency: 2 } }],
    ['bursts', { burst: { share: 0.3, within: 'zone', spread: 50 } }],
    ['bounds', { from: 5000, to: 40_000, limit: 30, burst: { share: 0.3, within: 'zone', spread: 500 } }],
  ])('has the same failures in a schedule that is drawn without a run: %s', (_, changes) => {
    const spec = faultSpec('crash', ['each node'], { schedule: { ...RANDOM, repairConcurrency: 2 }, ...changes });
    const surroundings = { topology, services: [] };
    const draw = createOccurrenceDrawer([prepareFault(spec, surroundings)], { surroundings, duration: 50_000 });
    const simulated = failuresOf(spec, 50_000).map(({ time, until }) => [time, until]);
    expect(simulated.length).toBeGreaterThan(29);
    expect(draw(createStreams(1)).map(({ start, end }) => [start, end])).toEqual(simulated);
  });

  it.each([
    'mtbf: 10h, repair: 2h, repairConcurrency: 0',
    'mtbf: 10h, repair: 2h, repairConcurrency: 1.5',
    'every: 10h, for: 2h, repairConcurrency: 1',
  ])('refuses %s', (keys) => {
    expect(parse(keys).ok).toBe(false);
  });
});
