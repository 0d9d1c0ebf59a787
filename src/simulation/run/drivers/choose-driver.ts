/** Chooses how a run advances simulated time. */

import { usesFastForward } from '../../../scenario/fast-forward-eligibility.ts';
import { whyEveryRequest, whyNeverIdle } from '../../../scenario/memory/shortcuts.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { Simulation } from '../../build-simulation.ts';
import type { EventLimit } from '../../event-limit.ts';
import type { RunOptions } from '../run-options.ts';
import { everyEvent } from './every-event.ts';
import { fastForwarding } from './fast-forwarding.ts';
import { idleSkipping } from './idle-skipping.ts';
import type { TimeDriver } from './time-driver.ts';

type CreateDriver = (simulation: Simulation, limit: EventLimit, options: RunOptions) => TimeDriver;

export function chooseDriver(scenario: Scenario, options: RunOptions): CreateDriver {
  const needsWholeRun = scenario.wholeRunsFor !== undefined && options.sample === undefined;
  if (options.skip === false || options.records !== undefined || needsWholeRun) return everyEvent;
  if (extrapolates(scenario, options)) return fastForwarding;
  return whyNeverIdle(scenario) === undefined ? idleSkipping : everyEvent;
}

function extrapolates(scenario: Scenario, { sample, fastForward }: RunOptions): boolean {
  if (sample?.isRough) return whyEveryRequest(scenario) === undefined;
  return usesFastForward({ ...scenario, fastForward: fastForward ?? scenario.fastForward });
}
