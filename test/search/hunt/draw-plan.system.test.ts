import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { multiPaxos } from '../../../src/algorithms/consensus/multi-paxos/multi-paxos.ts';
import { raft } from '../../../src/algorithms/consensus/raft/raft.ts';
import { defaultValues, type ParameterValues } from '../../../src/core/parameters.ts';
import { randomStream } from '../../../src/core/random/random-stream.ts';
import { NO_MESSAGES } from '../../../src/search/hunt/discover-message-kinds.ts';
import { createDraw } from '../../../src/search/hunt/draw/draw.ts';
import { drawConfiguration } from '../../../src/search/hunt/draw/draw-configuration.ts';
import { FAULT_PATTERNS } from '../../../src/search/hunt/draw/fault-patterns.ts';
import { drawPlan } from '../../../src/search/hunt/draw-plan.ts';
import {
  endOfFaults,
  enforceFaultModel,
  OPERATIONS_MAX,
  satisfiesFaultModel,
} from '../../../src/search/hunt/enforce-fault-model.ts';
import { areSpared } from '../../../src/search/hunt/memberships.ts';
import { mutatePlan } from '../../../src/search/hunt/mutate-plan.ts';
import { FIRST_CLIENT_MACHINE, type Plan, type PlannedAdminOperation } from '../../../src/search/hunt/plan.ts';
import { runPlan } from '../../../src/search/hunt/run-plan.ts';
import { breadth } from '../../full.ts';
import { RAFT } from './raft-space.ts';

const seeds = fc.integer({ min: 0, max: 2 ** 31 });
const check = (numRuns: number, property: fc.IRawProperty<unknown>) => fc.assert(property, { seed: 1, numRuns });

const inOrder = (list: readonly { readonly at: number }[]): boolean =>
  list.every(({ at }, i) => i === 0 || list[i - 1].at <= at);

function expectWellFormed(plan: Plan): void {
  expect(satisfiesFaultModel(plan, RAFT, raft)).toBe(true);
  expect(raft.check?.(defaultValues(raft.options, plan.options))).toBeUndefined();
  const end = plan.healing?.at ?? plan.duration;
  for (const list of [plan.faults, plan.adminOperations, plan.operations]) {
    expect(inOrder(list)).toBe(true);
    expect(list.every(({ at }) => at >= 0 && at <= end && Number.isInteger(at))).toBe(true);
  }
}

describe('drawPlan', () => {
  it('delays the requests of a client but never duplicates them, since a copy could apply a refused write', () => {
    const actions = Array.from({ length: 1000 }, (_, seed) => drawPlan(RAFT, seed).faults)
      .flat()
      .filter(({ kind, groups }) => kind === 'tamper' && [FIRST_CLIENT_MACHINE, 'rest'].includes(groups[0]))
      .map(({ parameters }) => parameters.action);
    expect(actions).toContain('hold');
    expect(actions).not.toContain('duplicate');
  });

  it('ends processes in every way', () => {
    const kinds = Array.from({ length: 1000 }, (_, seed) => drawPlan(RAFT, seed).faults.map(({ kind }) => kind));
    expect([...new Set(kinds.flat())]).toEqual(expect.arrayContaining(['crash', 'kill', 'stop', 'pause']));
  });

  it('draws mostly small clusters, and still large ones under heavy load', () => {
    const plans = Array.from({ length: 500 }, (_, seed) => drawPlan(RAFT, seed));
    expect(plans.filter(({ voters }) => voters <= 3).length).toBeGreaterThan(plans.length / 2);
    expect(plans.some(({ voters, operations }) => voters >= 5 && operations.length > OPERATIONS_MAX / 2)).toBe(true);
  });

  it('draws the same plan for the same seed, and another for another', () => {
    check(
      50,
      fc.property(seeds, (seed) => {
        expect(drawPlan(RAFT, seed)).toEqual(drawPlan(RAFT, seed));
        expect(drawPlan(RAFT, seed)).not.toEqual(drawPlan(RAFT, seed + 1));
      }),
    );
  });

  it('draws plans that ask no more of a protocol than it promises', () => {
    check(
      breadth({ ci: 150, full: 400 }),
      fc.property(seeds, (seed) => expectWellFormed(drawPlan(RAFT, seed))),
    );
  });

  it('draws runs, which a correct protocol survives', () => {
    check(
      breadth({ ci: 30, full: 80 }),
      fc.property(seeds, (seed) => {
        expect(runPlan(drawPlan(RAFT, seed)).violations).toEqual([]);
      }),
    );
  });

  it('leaves fixed options alone, and draws the others', () => {
    const options = { readMode: 'log', snapshotEvery: 7 };
    const plans = Array.from({ length: 60 }, (_, seed) => drawPlan({ ...RAFT, options }, seed));
    for (const plan of plans) expect(plan.options).toMatchObject(options);
    expect(new Set(plans.map((plan) => plan.options.preVote)).size).toBe(2);
    expect(new Set(plans.map(({ voters }) => voters)).size).toBeGreaterThanOrEqual(4);
  });

  it('draws lost fsyncs only if the scenario enables them, and requires no liveness then', () => {
    const kinds = (beyond: boolean) =>
      Array.from({ length: 600 }, (_, seed) => drawPlan({ ...RAFT, beyond }, seed)).filter(({ faults }) =>
        faults.some(({ kind }) => ['wipe', 'lost-fsync', 'bit-rot'].includes(kind)),
      );
    expect(kinds(false)).toEqual([]);
    expect(kinds(true).length).toBeGreaterThan(20);
    expect(kinds(true).every(({ healing }) => healing === undefined)).toBe(true);
  });

  it('draws sizes of quorums that work with the number of voters, and requires no minority then that is needed', () => {
    const space = { ...RAFT, protocol: 'multi-paxos', messageKinds: [], carriers: ['multi-paxos/accept'] };
    const plans = Array.from({ length: 300 }, (_, seed) => drawPlan(space, seed));
    for (const { options, voters, adminOperations, healing } of plans) {
      const filled = defaultValues(multiPaxos.options, options);
      expect(multiPaxos.check?.(filled, voters)).toBeUndefined();
      expect(areSpared(healing?.without ?? [], { voters, adminOperations }, filled)).toBe(true);
    }
    const flexible = plans.filter(({ options }) => 'phase1Quorum' in options || 'phase2Quorum' in options);
    expect(flexible.length).toBeGreaterThan(30);
    expect(plans.some(({ healing }) => (healing?.without.length ?? 0) > 0)).toBe(true);
  });

  it('draws options of the state machine that a file has left at their defaults', () => {
    const drawn = (stateMachine?: Plan['stateMachine']) =>
      new Set(
        Array.from({ length: 80 }, (_, seed) => drawPlan({ ...RAFT, stateMachine }, seed).machineOptions?.sessions),
      );
    expect(drawn()).toEqual(new Set([undefined, 1, 2]));
    expect(drawn({ name: 'key-value', options: { sessions: 7 } })).toEqual(new Set([undefined]));
  });

  it('draws clusters that fixed sizes of quorums work in, and leaves out no node that is needed', () => {
    const drawn = (options: ParameterValues) =>
      Array.from({ length: 200 }, (_, seed) =>
        drawPlan({ protocol: 'multi-paxos', options, beyond: false, ...NO_MESSAGES }, seed),
      );
    const plans = drawn({ phase1Quorum: 2, phase2Quorum: 3 });
    expect(new Set(plans.map(({ voters }) => voters))).toEqual(new Set([3, 4]));
    for (const { voters, adminOperations, options, healing } of plans) {
      expect(areSpared(healing?.without ?? [], { voters, adminOperations }, options)).toBe(true);
    }
    expect(new Set(drawn({ phase1Quorum: 9, phase2Quorum: 1 }).map(({ voters }) => voters))).toEqual(new Set([9]));
    expect(() => drawn({ phase1Quorum: 101 })).toThrow(/work with no number of voters up to 100: phase1Quorum has 101/);
  });

  it('grants what a fault pattern wishes for, and leaves what is fixed', () => {
    const wishes = {
      voters: [4],
      spares: 1,
      transport: 'datagram',
      quick: true,
      options: { snapshotEvery: [3, 10], snapshotKeep: [7], readMode: ['lease'] },
    } as const;
    const space = { ...RAFT, options: { readMode: 'log' } };
    const drawn = Array.from({ length: 100 }, (_, seed) =>
      drawConfiguration(space, raft, createDraw(randomStream(seed, 'wishes')), wishes),
    );
    expect(drawn.every(({ voters, spares, transport }) => voters === 4 && spares > 0 && transport === 'datagram')).toBe(
      true,
    );
    expect(drawn.every(({ options }) => options.readMode === 'log')).toBe(true);
    expect(drawn.every(({ options }) => options.snapshotEvery === 3 || options.snapshotEvery === 10)).toBe(true);
    expect(drawn.every(({ latency, fsync }) => latency.max <= 5000 && fsync.max <= 2000)).toBe(true);
    // Not worth a try, the protocol says.
    expect(drawn.some(({ options }) => options.snapshotKeep === 7)).toBe(false);
  });

  it('leaves a minority out though the lead was handed over, and no node that fewer voters would need', () => {
    const plan = { ...drawPlan(RAFT, 1), healing: { at: 0, without: [1, 2], within: 0 } };
    const kept = (type: PlannedAdminOperation['type']) => {
      const adminOperations = [{ at: 1, type, nodes: [0] }];
      const slow = { ...plan, voters: 3, options: {}, latency: { min: 1, max: 1 }, fsync: { min: 0, max: 0 } };
      return enforceFaultModel({ ...slow, faults: [], adminOperations }, 1_000_000, RAFT, raft).healing?.without.length;
    };
    expect(kept('transfer-leadership')).toBe(1);
    expect(kept('remove')).toBe(0);
  });

  it('has them heard by others only where leaders check their quorum', () => {
    const plan = { ...drawPlan(RAFT, 1), healing: { at: 0, without: [1], within: 0, deaf: true } };
    const deaf = (options: Plan['options']) => {
      const calm = { ...plan, voters: 3, options, latency: { min: 1, max: 1 }, fsync: { min: 0, max: 0 } };
      return enforceFaultModel({ ...calm, faults: [], adminOperations: [] }, 1_000_000, RAFT, raft).healing?.deaf;
    };
    expect(deaf({})).toBe(true);
    expect(deaf({ checkQuorum: false })).toBeUndefined();
  });

  it('calls as long as there are faults, however often it may call', () => {
    const silenced = Array.from({ length: 200 }, (_, seed) => drawPlan(RAFT, seed)).filter(({ operations, faults }) => {
      const last = Math.max(0, ...faults.filter(({ kind }) => kind !== 'heal').map(({ at }) => at));
      return operations.length === OPERATIONS_MAX && operations[operations.length - 1].at < last / 2;
    });
    expect(silenced).toHaveLength(0);
  });

  it('names each fault pattern once', () => {
    expect(new Set(FAULT_PATTERNS.map(({ name }) => name)).size).toBe(FAULT_PATTERNS.length);
  });
});

describe('mutatePlan', () => {
  it('makes plans that ask no more either, again and again', () => {
    check(
      breadth({ ci: 50, full: 150 }),
      fc.property(seeds, (seed) => {
        let plan = drawPlan(RAFT, seed);
        for (let step = 0; step < 6; step++) {
          const reached = (endOfFaults(plan) * step) / 6;
          plan = mutatePlan(RAFT, { plan, other: drawPlan(RAFT, seed + step), reached }, seed + step);
          expectWellFormed(plan);
        }
      }),
    );
  });

  it('makes runs, which a correct protocol survives', () => {
    check(
      breadth({ ci: 20, full: 60 }),
      fc.property(seeds, seeds, (seed, other) => {
        const near = { plan: drawPlan(RAFT, seed), other: drawPlan(RAFT, other) };
        const plan = mutatePlan(RAFT, { ...near, reached: endOfFaults(near.plan) / 2 }, seed);
        expect(runPlan(plan).violations).toEqual([]);
      }),
    );
  });
});
