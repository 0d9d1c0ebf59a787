/** The releases, configuration changes and maintenance of a scenario that are bad by chance or come at random times, as plain data. */

import { createDistribution } from '../../core/distributions/create-distribution.ts';
import { MINUTE, type Micros } from '../../core/time.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Timing } from '../../services/recurrence.ts';
import { kindOf } from '../../services/registry.ts';
import { stateNames } from './messages.ts';

/** The state that an occurrence begins. Only a simulation can tell its cost, so the length and the share are upper estimates. */
export interface Exposure {
  readonly state: string;
  /** From the occurrence until the state begins. */
  readonly after: Micros;
  /** Null: until the next occurrence of the series, or the end of the run. */
  readonly length: Micros | null;
  /** The share of the requests that can fail in it. */
  readonly share: number;
}

export interface RandomChange extends Timing {
  /** See `Series.id`. */
  readonly id: string;
  /** That an occurrence is bad, in 0..1. */
  readonly chance: number;
  readonly bad?: Exposure;
  /** Absent if harmless occurrences are the same in every run. */
  readonly harmless?: Exposure;
}

/** The time that a harmless release or an instantaneous fault is taken to put at risk. */
export const NOMINAL_LENGTH: Micros = MINUTE;

const hasRandomTimes = ({ recurrence }: Timing): boolean => (recurrence?.every.kind ?? 'constant') !== 'constant';
const lasting = (state: string, length: Micros): Exposure => ({ state, after: 0, length, share: 1 });

export function randomChanges(scenario: Scenario): RandomChange[] {
  return [...changesOfServices(scenario), ...configChangesOf(scenario), ...maintenanceOf(scenario)].filter(
    (change) => (change.chance > 0 && (change.chance < 1 || hasRandomTimes(change))) || change.harmless !== undefined,
  );
}

function changesOfServices({ services }: Scenario): RandomChange[] {
  return services
    .flatMap((spec) => kindOf(spec).failures?.changes?.(spec) ?? [])
    .map(({ id, type, subject, at, recurrence, defect }) => ({
      ...{ id, at, recurrence, chance: defect?.chance ?? 0 },
      bad: defect && {
        state: stateNames.badChange(type, subject),
        after: defect.after,
        length: defect.length,
        share: defect.share,
      },
      harmless: hasRandomTimes({ at, recurrence })
        ? lasting(stateNames.change(type, subject), NOMINAL_LENGTH)
        : undefined,
    }));
}

function configChangesOf({ configChanges = [] }: Scenario): RandomChange[] {
  return configChanges.map(({ name, at, recurrence, propagation, bad }) => ({
    ...{ id: `config/${name}`, at, recurrence, chance: bad?.chance ?? 0 },
    bad: bad && {
      state: stateNames.badConfig(name),
      after: bad.after,
      length: bad.revertAfter + propagation,
      share: bad.errors,
    },
  }));
}

function maintenanceOf({ maintenance = [] }: Scenario): RandomChange[] {
  return maintenance.map((spec) => {
    const { name, at, recurrence, nodes, takes, bad } = spec;
    const inTurn = (each: typeof takes): Micros => nodes.length * createDistribution(each).mean;
    return {
      ...{ id: name, at, recurrence, chance: bad?.chance ?? 0 },
      bad: bad && lasting(stateNames.badMaintenance(name), inTurn(bad.takes)),
      harmless: hasRandomTimes(spec) ? lasting(stateNames.maintenance(name), inTurn(takes)) : undefined,
    };
  });
}
