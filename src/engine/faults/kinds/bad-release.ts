/**
 * A bad release rolls out: node after node restarts in order and comes back slower, or crashes again and again. The
 * roll-out stops after a share of the nodes (a canary stage). Healing is the rollback: every node runs the old release
 * at once, without another restart.
 */

import { createDistribution } from '../../../core/distributions/create-distribution.ts';
import { shareOf } from '../../../core/maths/share-of.ts';
import { MINUTE, type Micros, SECOND } from '../../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { FaultKind } from '../fault-kind.ts';
import { read } from '../parameter-values.ts';
import { createUndoSet } from '../undo-set.ts';

export const badRelease: FaultKind = {
  name: 'bad-release',
  knownAs: 'deploy deployment bad-deploy release',
  summary: 'the nodes restart one by one and come back slow or in a crash loop; the end of the fault is the rollback',
  example: '{bad-release: nodes of store, effect: crash-loop, share: 40%, at: 1d, for: 20min}',
  effects: ({ effect }) => ({ processes: 'restarted', ...(effect !== 'crash-loop' && { cpu: 'slowed' }) }),
  targets: 'nodes',
  groups: { min: 1, max: 1 },
  lasting: true,
  degradation: 'overload',
  serverMark: 'bad version',
  simpler: 'crash',
  parameters: {
    effect: { type: { oneOf: ['slow', 'crash-loop'] }, doc: 'the defect of the new version', default: 'slow' },
    factor: {
      type: 'number',
      title: 'slowdown factor',
      doc: 'with the effect slow: how many times as long CPU work takes',
      default: 4,
      min: 1,
      max: 1_000_000,
    },
    uptime: {
      type: 'random-duration',
      doc: 'with the effect crash-loop: how long a process runs before it crashes',
      default: { kind: 'exponential', mean: 30 * SECOND },
    },
    restart: { type: 'duration', doc: 'how long a restart takes', default: 5 * SECOND, min: 1 },
    gap: { type: 'duration', doc: 'the time from starting one node to stopping the next', default: MINUTE, min: 0 },
    share: {
      type: 'share',
      doc: 'the roll-out stops after this share of the nodes, rounded up',
      default: 1,
      min: 0,
      max: 1,
    },
  },
  inject({ cluster, holds, servers, parameters, random, after }) {
    const restart = read.number(parameters, 'restart');
    const turn = restart + read.number(parameters, 'gap');
    const uptime = createDistribution(read.random(parameters, 'uptime'));
    const undos = createUndoSet();

    const restartThen = (node: NodeId, way: 'stop' | 'crash', next: () => void): void => {
      const start = undos.add(holds.down(node, way));
      after(restart, () => {
        start();
        next();
      });
    };
    const crashAgain = (node: NodeId): void => {
      const life: Micros = Math.max(1, Math.round(uptime.sample(random)));
      after(life, () => restartThen(node, 'crash', () => crashAgain(node)));
    };
    const limp = (node: NodeId): void => {
      undos.add(cluster.slowCpu(node, 1 / read.number(parameters, 'factor')));
    };

    const effect = read.text(parameters, 'effect') === 'slow' ? limp : crashAgain;
    const upgraded = servers.slice(0, Math.ceil(shareOf(read.number(parameters, 'share'), servers.length)));
    upgraded.forEach((node, index) => {
      after(index * turn, () => restartThen(node, 'stop', () => effect(node)));
    });
    return undos.undoAll;
  },
  describe: ([nodes], parameters) => `bad release (${read.text(parameters, 'effect')}) on ${nodes}`,
};
