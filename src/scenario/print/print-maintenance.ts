/** Planned work on machines, as far as it differs from the defaults. */

import type { NodePlan } from '../../cluster/topology.ts';
import type { MaintenanceSpec } from '../../services/maintenance/maintenance.ts';
import { decodeDefault } from '../decode/record.ts';
import { maintenanceRecord } from '../format/maintenance-shape.ts';
import { printTiming } from '../format/timing-fields.ts';
import { unlessEverywhere } from './node-list.ts';
import { printDistribution } from './print-distribution.ts';
import { printLimit, printQuantity } from './print-quantity.ts';
import { printText } from './print-text.ts';
import { differing, type Mapping, mapping, type WrittenField } from './yaml-layout.ts';

const defaults = decodeDefault(maintenanceRecord, '{at: 0s}');

export const printMaintenance = (plans: readonly MaintenanceSpec[], servers: readonly NodePlan[]): Mapping => {
  const usual = defaults().value;
  return mapping(
    ...plans.map(
      ({ name, nodes, takes, bad, unavailable, order, grace, speed, version, rollback, ...timing }): WrittenField => [
        name,
        mapping(
          ...printTiming(timing),
          ['nodes', unlessEverywhere(nodes, servers)],
          ['takes', differing(takes, usual.takes, printDistribution)],
          [
            'bad',
            bad && mapping(['chance', printQuantity('share', bad.chance)], ['takes', printDistribution(bad.takes)]),
          ],
          [
            'unavailable',
            differing(unavailable, usual.unavailable, (amount) =>
              'share' in amount ? printQuantity('share', amount.share) : printQuantity('integer', amount.value),
            ),
          ],
          ['order', differing(order, usual.order, String)],
          ['grace', differing(grace, usual.grace, (value) => printLimit('duration', value))],
          ['speed', speed === undefined ? undefined : printQuantity('number', speed)],
          ['version', version && printText(version)],
          ['rollback', rollback === undefined ? undefined : printQuantity('duration', rollback)],
        ),
      ],
    ),
  );
};
