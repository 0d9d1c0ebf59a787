/** Motifs in which the past comes back: that they reach what they are for. */
import { describe, expect, it } from 'vitest';
import { raft } from '../../../src/algorithms/consensus/raft/raft.ts';
import type { ProcessId } from '../../../src/algorithms/environment.ts';
import { randomStream } from '../../../src/core/random/random-stream.ts';
import type { Trace } from '../../../src/engine/kernel/trace.ts';
import { createDraw } from '../../../src/search/hunt/draw/draw.ts';
import { drawConfiguration } from '../../../src/search/hunt/draw/draw-configuration.ts';
import type { FaultPattern } from '../../../src/search/hunt/draw/fault-pattern.ts';
import { laggard } from '../../../src/search/hunt/draw/fault-patterns/laggard.ts';
import { reelectedLeader } from '../../../src/search/hunt/draw/fault-patterns/reelected-leader.ts';
import { createPlanBuilder } from '../../../src/search/hunt/draw/plan-builder.ts';
import { enforceFaultModel } from '../../../src/search/hunt/enforce-fault-model.ts';
import { runPlan } from '../../../src/search/hunt/run-plan.ts';
import { RAFT } from './raft-space.ts';

/** Runs of nothing but the motif, with its wishes granted. */
function play(pattern: FaultPattern, runs: number, watch: (trace: Trace) => void): void {
  for (let seed = 0; seed < runs; seed++) {
    const draw = createDraw(randomStream(seed, 'test'));
    const configuration = drawConfiguration(RAFT, raft, draw, pattern.hints);
    const habits = { keys: ['x'], clients: 2, writes: ['write' as const] };
    const builder = createPlanBuilder(configuration, habits, RAFT, RAFT.messageKinds, draw);
    const end = pattern.inject(builder, 3 * configuration.timing.timeout.max);
    const plan = { ...configuration, seed, duration: end, ...builder.decisions(), healing: undefined };
    expect(runPlan(enforceFaultModel(plan, end, RAFT, raft), { watch }).violations).toEqual([]);
  }
}

describe('what was said before comes back', () => {
  it('to a leader in a later term of its own', () => {
    let heard = 0;
    play(reelectedLeader, 60, (trace) => {
      const led = new Map<ProcessId, number>();
      trace.subscribe('protocol', ({ process, event }) => {
        if (event.type !== 'role') return;
        if (event.role === 'leader') led.set(process, event.term);
        else led.delete(process);
      });
      trace.subscribe('message', ({ type, to, message }) => {
        if (type !== 'deliver' || message.kind !== 'raft/append-response') return;
        const { term, success } = message as unknown as { term: number; success: boolean };
        if (success && term < (led.get(to) ?? 0)) heard++;
      });
    });
    expect(heard).toBeGreaterThan(0);
  });

  it('to a replica that has compacted its log beyond the snapshot that it gets once more', () => {
    let heard = 0;
    play(laggard, 120, (trace) => {
      const bases = new Map<ProcessId, number>();
      trace.subscribe('protocol', ({ process, event }) => {
        if (event.type === 'compacted') bases.set(process, event.index);
      });
      trace.subscribe('message', ({ type, to, message }) => {
        if (type !== 'deliver' || message.kind !== 'raft/install-snapshot') return;
        if ((message as unknown as { index: number }).index < (bases.get(to) ?? 0)) heard++;
      });
    });
    expect(heard).toBeGreaterThan(0);
  });
});
