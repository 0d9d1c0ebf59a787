/** A flapping link: down for a share of every period, up for the rest, until healed. It goes down at once. */
import { linksText } from '../describe-group.ts';
import type { FaultKind } from '../fault-kind.ts';
import { read } from '../parameter-values.ts';
import { impairRoutes, LINK_FAULT, linkRoutes, ONE_WAY } from '../routes.ts';
import { createUndoSet } from '../undo-set.ts';

export const flap: FaultKind = {
  ...LINK_FAULT,
  name: 'flap',
  summary: 'the links go down and up repeatedly, and are down for a share of each period',
  example: '{flap: n2, period: 2s, down: 50%, at: 1min, for: 1min}',
  effects: { links: 'impaired' },
  simpler: 'partition',
  parameters: {
    period: {
      type: 'duration',
      doc: 'the length of one cycle of going down and coming up again',
      default: 2_000_000,
      min: 2,
    },
    down: { type: 'share', doc: 'the share of each period in which the links are down', default: 0.5, min: 0, max: 1 },
    oneWay: ONE_WAY,
  },
  inject(injection) {
    const { cluster, parameters, after } = injection;
    const routes = linkRoutes(injection);
    const period = read.number(parameters, 'period');
    const downtime = Math.round(period * read.number(parameters, 'down'));
    const undos = createUndoSet();
    const goDown = (): void => {
      const up = undos.add(impairRoutes(cluster, routes, { blocked: true }));
      after(downtime, up);
      after(period, goDown);
    };
    goDown();
    return undos.undoAll;
  },
  describe: (groups) => `flapping link ${linksText(groups)}`,
};
