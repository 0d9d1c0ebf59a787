import { describe, expect, it } from 'vitest';
import { getOrCreate } from '../../../src/core/get-or-create.ts';
import type { Trace } from '../../../src/engine/kernel/trace.ts';
import { changesVoters } from '../../../src/search/hunt/draw/protocol-timing.ts';
import { drawPlan } from '../../../src/search/hunt/draw-plan.ts';
import type { Plan } from '../../../src/search/hunt/plan.ts';
import { restrict } from '../../../src/search/hunt/restrictions.ts';
import { runPlan } from '../../../src/search/hunt/run-plan.ts';
import { RAFT } from './raft-space.ts';

const plansOf = (protocol: string) => Array.from({ length: 150 }, (_, seed) => drawPlan({ ...RAFT, protocol }, seed));
const triggersOf = (plans: ReturnType<typeof plansOf>) =>
  plans.flatMap(({ faults }) => faults.filter(({ kind }) => kind === 'trigger').map(({ parameters }) => parameters));

/** Whether clients call two leaders, of which only the later one has committed a change that the earlier one appended. */
function hasUnnoticedChange(plan: Plan): boolean {
  const leaders = new Map<number, { term: number; appended: number; committed: number; isCalled: boolean }>();
  let isSplit = false;
  const watch = (trace: Trace): void => {
    trace.subscribe('protocol', ({ node, event }) => {
      const leader = leaders.get(node);
      if (event.type === 'membership' && leader) leader[event.committed ? 'committed' : 'appended'] = event.index;
      if (event.type !== 'role') return;
      if (event.role !== 'leader') leaders.delete(node);
      else leaders.set(node, { term: event.term, appended: 0, committed: 0, isCalled: false });
    });
    trace.subscribe('node', ({ node }) => leaders.delete(node));
    trace.subscribe('message', ({ type, message, toNode }) => {
      const called = leaders.get(toNode);
      if (type !== 'deliver' || message.kind !== 'store/request' || called === undefined || leaders.size < 2) return;
      called.isCalled = true;
      const [old, next] = [...leaders.values()].sort((a, b) => a.term - b.term);
      isSplit ||= old.isCalled && next.isCalled && old.committed < old.appended && old.appended <= next.committed;
    });
  };
  runPlan(plan, { watch, coversBranches: false });
  return isSplit;
}

describe('chained faults', () => {
  it('wait for a leader only in algorithms that have one', () => {
    const moments = (protocol: string) => new Set(triggersOf(plansOf(protocol)).map(({ on }) => on));
    expect(moments('raft')).toEqual(new Set(['leader', 'send', 'receive']));
    expect(moments('quorum')).toEqual(new Set(['send', 'receive']));
  });

  it('make replicas of EPaxos accept different values for one instance', () => {
    const space = { ...RAFT, protocol: 'epaxos', carriers: ['epaxos/accept', 'epaxos/commit'] };
    const plans = Array.from({ length: 100 }, (_, seed) => drawPlan(space, seed));
    const diverges = (plan: (typeof plans)[number]): boolean => {
      const values = new Map<string, Set<string>>();
      runPlan(plan, {
        watch: (trace) =>
          trace.subscribe('instance-step', ({ step }) => {
            if (step.type !== 'accepted') return;
            getOrCreate(values, JSON.stringify(step.id), () => new Set()).add(JSON.stringify(step.value));
          }),
      });
      return [...values.values()].some(({ size }) => size > 1);
    };
    const cutsOff = plans.filter((plan) => triggersOf([plan]).some(({ messages }) => messages === 'epaxos/accept'));
    expect(cutsOff.some(diverges)).toBe(true);
  });

  it('let a membership change commit without the old leader knowing, while clients call both sides', () => {
    const losesOneWay = ({ faults, adminOperations }: Plan): boolean =>
      faults.some(({ kind }) => kind === 'one-way-partition') && adminOperations.some(changesVoters);
    const plans = Array(4000)
      .keys()
      .map((seed) => drawPlan(RAFT, seed))
      .filter(losesOneWay);
    // About one drawn plan in 200 does.
    expect(plans.filter(hasUnnoticedChange).take(15).toArray()).toHaveLength(15);
  });

  it('inject only the kinds of faults that a hunt allows', () => {
    const restricted = plansOf('raft').map((plan) => restrict(plan, { faults: ['trigger', 'crash'] }));
    expect(new Set(triggersOf(restricted).map((parameters) => parameters.with))).toEqual(new Set(['crash']));
  });
});
