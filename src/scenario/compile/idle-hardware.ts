/** Settings of disks and CPUs that no service uses. */

import { kindOf, nodesOf, usedNodesOf } from '../../engine/service-runtime/registry.ts';
import type { Scenario } from '../scenario.ts';
import { cpuNodes } from './fault-effects.ts';
import type { Ineffective, IneffectiveRule } from './ineffective-settings.ts';

const RESOURCES = [
  {
    keys: ['disk'],
    usedIn: ({ services }: Scenario) => services.filter((service) => kindOf(service).holdsData).flatMap(usedNodesOf),
    use: 'holds data',
    expected: 'a replicated store, a plug-in kind with holdsData: true, or no disk',
  },
  {
    keys: ['cores', 'speed'],
    usedIn: cpuNodes,
    use: 'takes CPU time',
    expected: 'a pool or a store on these nodes',
  },
];

export const idleHardware: IneffectiveRule = (scenario) =>
  RESOURCES.flatMap(({ keys, usedIn, use, expected }) => {
    const used = new Set(usedIn(scenario));
    const at = (path: readonly string[], subject: string): Ineffective[] =>
      keys.map((key) => ({ path: [...path, 'node', key], why: [`${subject} ${use}`, expected] }));
    const unused = scenario.services.filter((service) => !nodesOf(service).some((node) => used.has(node)));
    return [
      ...(used.size === 0 ? at(['topology'], 'no service') : []),
      ...unused.flatMap(({ name }) => at(['services', name], `no service on the nodes of ${name}`)),
    ];
  });
