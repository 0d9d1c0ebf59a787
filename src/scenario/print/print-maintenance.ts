/** Planned work on machines, as far as it differs from the defaults. */

import type { NodePlan } from '../../cluster/topology.ts';
import type { MaintenanceSpec } from '../../services/maintenance/maintenance.ts';
import { printRecord, Resolved } from '../decode/record.ts';
import { maintenanceRecord } from '../format/maintenance-shape.ts';
import { writtenTiming } from '../format/timing-fields.ts';
import { unlessEverywhere } from './node-list.ts';
import { type Mapping, mapping, type WrittenField } from './yaml-layout.ts';

export const printMaintenance = (plans: readonly MaintenanceSpec[], servers: readonly NodePlan[]): Mapping =>
  mapping(
    ...plans.map((plan): WrittenField => {
      const written = { ...writtenTiming(plan), nodes: new Resolved(unlessEverywhere(plan.nodes, servers)) };
      return [plan.name, printRecord(maintenanceRecord, { ...plan, ...written })];
    }),
  );
