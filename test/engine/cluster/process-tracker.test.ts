import fc from 'fast-check';
import { expect, it } from 'vitest';
import { topology, world } from './small-world.ts';

const SERVICES = ['web', 'files/metadata'];
const ACTIONS = ['crash', 'kill', 'stop', 'restart', 'pause', 'resume', 'halt', 'switchOff', 'switchOn'] as const;

/** Both services share one node. */
function sharedNode() {
  const w = world(topology(1));
  const actors = SERVICES.map((service) => w.actor(0, { name: service, service }));
  const observed = w.observed('process');
  w.cluster.boot();
  const act = (action: (typeof ACTIONS)[number], index = 0): void => {
    if (action === 'halt') actors[index].env.halt('its disk is full');
    else if (action === 'switchOff' || action === 'switchOn') w.cluster[action]([actors[index].id]);
    else w.cluster[action](0);
    w.kernel.run(w.kernel.now + 1);
  };
  const stateOf = (name: string) => observed.findLast(({ service }) => service === name)?.state;
  return { cluster: w.cluster, actors, act, stateOf };
}

it('reports a service as running exactly while its process can take a step', () => {
  const steps = fc.array(fc.tuple(fc.constantFrom(...ACTIONS), fc.nat(1)), { minLength: 12 });
  const property = fc.property(steps, (all) => {
    const { cluster, actors, act, stateOf } = sharedNode();
    for (const [action, index] of all) {
      act(action, index);
      const runs = actors.map(({ id }) => cluster.processAt(id) !== undefined && cluster.isRunning(0));
      expect(SERVICES.map((service) => stateOf(service) === 'running')).toEqual(runs);
      expect(stateOf('files')).toBe(stateOf('files/metadata'));
    }
  });
  fc.assert(property, { seed: 1, numRuns: 300 });
});

it.each([
  [['halt'], 'down', 'running'],
  [['halt', 'pause'], 'down', 'paused'],
  [['switchOff'], 'off', 'running'],
  [['switchOff', 'crash'], 'off', 'down'],
  [['switchOff', 'crash', 'switchOn'], 'down', 'down'],
  [['crash', 'switchOff'], 'down', 'down'],
  [['crash', 'switchOff', 'restart'], 'off', 'running'],
] as const)('after %j, a service is %s and its neighbour %s', (actions, ...states) => {
  const { act, stateOf } = sharedNode();
  for (const action of actions) act(action);
  expect(SERVICES.map(stateOf)).toEqual(states);
});
