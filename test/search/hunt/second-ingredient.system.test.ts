/** Half of a mistake is met by chance; these are the means to meet the other half. */
import { describe, expect, it } from 'vitest';
import type { Consensus, StateMachine } from '../../../src/algorithms/consensus/consensus.ts';
import { multiPaxos } from '../../../src/algorithms/consensus/multi-paxos/multi-paxos.ts';
import { raft } from '../../../src/algorithms/consensus/raft/raft.ts';
import { withConsensus } from '../../../src/algorithms/consensus/registry.ts';
import type { Environment, Message } from '../../../src/algorithms/environment.ts';
import { randomStream } from '../../../src/core/random/random-stream.ts';
import { watchBranches } from '../../../src/search/hunt/coverage/watch-branches.ts';
import { createDraw } from '../../../src/search/hunt/draw/draw.ts';
import { drawPlan } from '../../../src/search/hunt/draw-plan.ts';
import { endOfFaults } from '../../../src/search/hunt/enforce-fault-model.ts';
import { continueFrom } from '../../../src/search/hunt/mutate/continue-from.ts';
import type { Plan } from '../../../src/search/hunt/plan.ts';
import { type RunPlanOptions, runPlan } from '../../../src/search/hunt/run-plan.ts';
import { RAFT } from './raft-space.ts';

/** All messages that were sent until then. Clients are numbered anew when there are more of them. */
function saidUntil(plan: Plan, end: number): string[] {
  const said: string[] = [];
  const who = (process: number): string => (process < plan.voters + plan.spares ? `n${process + 1}` : 'client');
  const watch: RunPlanOptions['watch'] = (trace) =>
    trace.subscribe('message', ({ time, type, from, to, message }) => {
      if (type === 'send' && time <= end) said.push(`${time} ${who(from)} ${who(to)} ${message.kind}`);
    });
  runPlan(plan, { watch });
  return said;
}

describe('a run that is continued', () => {
  it('is the same up to there, and has more faults from then on', () => {
    for (let seed = 0; seed < 25; seed++) {
      const plan = drawPlan(RAFT, seed);
      const reached = Math.round(endOfFaults(plan) / 2);
      const draw = createDraw(randomStream(seed, 'test'));
      const continued = continueFrom(plan, reached, { draw, space: RAFT, protocol: raft, other: plan });
      expect(saidUntil(continued, reached)).toEqual(saidUntil(plan, reached));
      const later = ({ faults, adminOperations, operations }: Plan) =>
        [...faults, ...adminOperations, ...operations].filter(({ at }) => at > reached);
      expect(later(continued)).not.toEqual(later(plan));
    }
  });
});

describe('branches of an algorithm', () => {
  it.each([raft, multiPaxos])('are told of $name without a change to its runs', (protocol) => {
    const space = { ...RAFT, protocol: protocol.name, messageKinds: [], carriers: [] };
    const branches = new Set<number>();
    for (let seed = 0; seed < 10; seed++) {
      const plan = drawPlan(space, seed);
      const plain = runPlan(plan);
      const watched = withConsensus(
        watchBranches(protocol, (branch) => branches.add(branch)),
        () => runPlan(plan),
      );
      expect(watched.fingerprint).toBe(plain.fingerprint);
    }
    expect(branches.size).toBeGreaterThan(100);
  });

  it('are distinguished by the input, the reaction to it, and whether data is unsynced', () => {
    const met: number[] = [];
    const nothing = (): void => {};
    const storage = { append: nothing, rewrite: nothing, sync: nothing };
    const clock = {
      self: 0,
      now: () => 0,
      wallClock: () => 0,
      random: () => 0,
      setTimer: nothing,
      cancelTimer: nothing,
    };
    const environment: Environment<Message, unknown> = {
      ...clock,
      storage,
      send: nothing,
      observe: nothing,
      halt: nothing,
    };
    /** Answers a question, and writes down what it is to remember. */
    const parrot = {
      ...raft,
      create: (world: Environment<Message, unknown>) =>
        ({
          receive(from: number, message: Message) {
            if (message.kind === 'question') world.send(from, message, 1);
            if (message.kind !== 'remember') return;
            world.storage.append(message, 1);
            world.storage.sync(1);
          },
          synced: nothing,
        }) as unknown as Consensus,
    };
    const config = { voters: [0], learners: [], options: {} };
    const replica = watchBranches(parrot, (branch) => met.push(branch)).create(environment, {} as StateMachine, config);
    const say = (message: Message): number => {
      replica.receive(1, message);
      return met.at(-1)!;
    };
    const question = say({ kind: 'question' });
    expect(say({ kind: 'question' })).toBe(question);
    expect(say({ kind: 'remark' })).not.toBe(question);
    expect(say({ kind: 'question', urgent: true } as Message)).not.toBe(question);
    say({ kind: 'remember' });
    expect(say({ kind: 'question' })).not.toBe(question);
    replica.synced(1);
    expect(say({ kind: 'question' })).toBe(question);
  });
});
