/** Mistakes that others shipped, planted here: each breaks a law that holds without it. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, describe, expect, it } from 'vitest';
import { bundleMutant } from '../../../../bench/mutants/bundle.ts';
import type { Patch } from '../../../../bench/mutants/mutant.ts';
import { projectRoot } from '../../../../bench/validation/project-root.ts';
import * as correct from './clusters.ts';

type World = typeof correct;

/** Within node_modules, so that what is not bundled is found. */
const folder = join(projectRoot(), `node_modules/.cache/fivenines-oversight-${process.pid}`);
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function worldWith(id: string, patches: readonly Patch[]): Promise<World> {
  const about = { protocol: 'swim', wrong: '', source: '', properties: [], pattern: '', decisions: 0 } as const;
  await bundleMutant([join(import.meta.dirname, 'clusters.ts')], join(folder, id), { ...about, id, patches });
  return import(pathToFileURL(join(folder, id, 'clusters.js')).href);
}

const shop = (faults: string, controlPlane: string): string => `
duration: 10min
topology: {nodes: 6}
services: {web: {kind: pool, initial: 4, serviceTime: {constant: 10ms}}}
clients: {users: {target: web, arrivals: {poisson: 1/s}}}
controlPlane: ${controlPlane}
faults: [${faults}]`;

interface Mistake {
  readonly what: string;
  readonly patches: readonly Patch[];
  /** What is too much; undefined where the law holds. */
  broken(world: World): string | undefined;
}

const CONTROLLER = 'engine/service-runtime/control-plane/node-controller.ts';

const MISTAKES: readonly Mistake[] = [
  {
    what: 'gives everybody up when it is itself cut off (kubernetes, before handleDisruption)',
    patches: [
      { file: CONTROLLER, find: 'const missed = lastNews > seen[machine] + overdue;', replace: 'const missed = true;' },
      { file: CONTROLLER, find: '    if (now - lastNews > cutOffAfter) {\n', replace: '    if (false) {\n' },
    ],
    broken({ runOf }) {
      const run = runOf(shop('{isolate: control-plane, at: 1min, for: 8min}', 'kubernetes'));
      const gone = run.of('suspicion').filter(({ change }) => change === 'failed').length;
      return gone > 0 ? `${gone} are given up` : undefined;
    },
  },
  {
    what: 'hears machines over streams without a deadline (kubernetes#41916)',
    patches: [
      {
        file: 'engine/cluster/network/retransmission.ts',
        find: 'userTimeout: 5 * SECOND',
        replace: 'userTimeout: 924 * SECOND',
      },
    ],
    broken({ runOf }) {
      const run = runOf(shop('{isolate: n1, at: 1min, for: 110s}', '{detector: fixed-timeout, transport: stream}'));
      const back = run.of('suspicion').find(({ change }) => change === 'cleared');
      const late = (back?.time ?? Number.POSITIVE_INFINITY) / 1e6 - 170;
      return late > 10 ? `a machine is heard again ${late} s after it could be` : undefined;
    },
  },
  {
    what: 'goes on using a connection that broke (kubernetes#87615)',
    patches: [
      {
        file: 'engine/cluster/network/stream-breaks.ts',
        find: 'ends.setUnaware(flow, false);\n    const back',
        replace: 'ends.setUnaware(flow, true);\n    const back',
      },
    ],
    broken({ runOf }) {
      const run = runOf(shop('{isolate: n1, at: 1min, for: 30s}', '{detector: fixed-timeout, transport: stream}'));
      return run.of('suspicion').at(-1)?.change === 'cleared' ? undefined : 'a machine is never heard again';
    },
  },
  {
    what: 'lets a slow member have healthy ones held for failed (consul#1212)',
    patches: [
      {
        file: 'algorithms/detection/swim/peer-states.ts',
        find: 'const enough = lhaSuspicion && size - 2 >= wanted ? wanted : 0;',
        replace: 'const enough = 0;',
      },
    ],
    broken({ runOf }) {
      const run = runOf(`
duration: 3min
topology: {nodes: 16}
services: {members: {kind: membership, detector: lifeguard}}
faults: [{slow-cpu: n1, factor: 1000000, every: 20s, for: 16s}]`);
      const wrong = run.of('suspicion').filter(({ change, node }) => change === 'failed' && node !== 0).length;
      return wrong > 3 ? `healthy ones are held for failed ${wrong} times` : undefined;
    },
  },
];

describe.each(MISTAKES)('an implementation that $what', ({ what, patches, broken }) => {
  it('fails a conformance test that passes otherwise', async () => {
    expect(broken(correct)).toBeUndefined();
    expect(broken(await worldWith(what.replace(/\W+/g, '-'), patches))).toBeDefined();
  });
});
