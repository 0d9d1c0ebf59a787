import { expect, it } from 'vitest';
import { randomStream } from '../../../src/core/random/random-stream.ts';
import { SteppedRun } from '../../../src/search/protocols/schedule/stepped-run.ts';
import { ShortReigns } from '../../../src/search/protocols/search/short-reigns.ts';
import type { SystemDefinition } from '../../../src/search/protocols/system.ts';

/** A node leads from its first timeout on. */
const SYSTEM: SystemDefinition<{ leads: boolean }> = {
  name: 'leaders',
  nodes: { node: 6 },
  isLeader: ({ leads }) => leads,
  create: (env) => ({
    state: { leads: false },
    start: () => env.setTimer(0, 1),
    timeout() {
      this.state.leads = true;
    },
  }),
};
const WITNESS = 5;

it.each([1, 2, 3])('lets each leader take a call and reach only its witness, and spares the last (seed %i)', (seed) => {
  const run = new SteppedRun(SYSTEM as SystemDefinition, { nodes: { node: 6 }, seed });
  const events: string[] = [];
  let leader = 0;
  const parts = {
    run,
    random: randomStream(seed, 'test'),
    clients: { call: (node: number) => events.push(`call ${node}`) },
  };
  const cut = (isCut?: (from: number, to: number) => boolean) =>
    events.push(isCut ? `reaches ${[...run.nodes.keys()].filter((to) => !isCut(leader, to))}` : 'heals');
  const reigns = new ShortReigns(parts as never, cut, WITNESS);
  for (; reigns.isActive; leader++) {
    run.perform({ type: 'timeout', node: leader, timer: 0 });
    for (let step = 0; step < 30; step++) reigns.afterStep(leader, true);
  }
  const failed = [...Array(leader - 1).keys()];
  expect(failed.length).toBeGreaterThanOrEqual(2);
  expect(events).toEqual([
    ...failed.flatMap((id) => ['heals', `reaches ${id},${WITNESS}`, `call ${id}`, `reaches ${id}`]),
    'heals',
  ]);
});
