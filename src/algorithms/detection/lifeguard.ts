/**
 * SWIM with all three parts of Lifeguard, as Consul, Serf and Nomad run it. A slow member processes responses too late
 * and marks healthy peers as failed. Lifeguard makes a member doubt its own health first.
 *
 * Source: A. Dadgar, J. Phillips and J. Currey, "Lifeguard: Local health awareness for more accurate failure detection" (DSN
 * 2018).
 */
import type { BuiltIn } from '../../core/parameters.ts';
import type { DetectionAlgorithm } from './detector.ts';
import { swim, swimOptions } from './swim/swim.ts';

const on = { default: true, source: 'Dadgar et al. 2018', swarm: [true, false] } as const;

export const lifeguard: BuiltIn<DetectionAlgorithm> = {
  ...swim,
  name: 'lifeguard',
  summary:
    'SWIM with local health awareness: a member that may be slow itself waits longer, and a suspicion needs ' +
    'independent confirmations',
  source: 'Dadgar, Phillips and Currey, DSN 2018; hashicorp/memberlist',
  memory: 0,
  options: {
    ...swimOptions,
    lhaProbe: { ...swimOptions.lhaProbe, ...on },
    lhaSuspicion: { ...swimOptions.lhaSuspicion, ...on },
    buddy: { ...swimOptions.buddy, ...on },
  },
};
