/** Uses what depends on the host: the child process and threads of `run`, and the bundler and sandbox of `asyncNode`. */
import { defineSystem, run } from 'fivenines';
import { asyncNode, checkSystem } from 'fivenines/testing';

export async function usePackage() {
  const { summary } = await run('calm.yaml', { jobs: 1 });
  const system = defineSystem({
    name: 'counter',
    nodes: { server: 1 },
    operations: ['add'],
    faults: [],
    create: await asyncNode(new URL('./counter.mjs', import.meta.url)),
    always: { bounded: ({ nodes, history }) => nodes[0].state.total <= history.length },
  });
  const { verdict } = await checkSystem(system, { runs: 2 });
  console.log(`availability ${summary.availability.requests.mean}, check ${verdict}`);
}
