/** The rows of the table `jobs`: the jobs that were submitted in the measured period, as they stand at its end. */

import { type Micros, toSeconds } from '../../../core/time.ts';
import { isMeasured, observeUntil } from '../../../engine/measure/measured-requests.ts';
import type { Simulation } from '../../../simulation/build-simulation.ts';
import type { JobRow, RowTakers } from '../../../simulation/records/tables.ts';
import type { JobObservation } from '../observations.ts';

interface OpenJob {
  readonly submission: JobObservation;
  /** When its first task started. */
  startedAt?: Micros;
}

function rowOf(
  { change, time, submittedAt, service, jobClass, tasks, user, late, runtime = 0 }: JobObservation,
  startedAt?: Micros,
): JobRow {
  const hasEnded = change !== 'submitted';
  return {
    start: toSeconds(submittedAt),
    seconds: hasEnded ? toSeconds(time - submittedAt) : undefined,
    service,
    class: jobClass,
    outcome: hasEnded ? change : 'unfinished',
    wait: startedAt === undefined ? undefined : toSeconds(startedAt - submittedAt),
    runtime: toSeconds(runtime),
    tasks,
    user,
    late: hasEnded ? late : undefined,
  };
}

/** Returns the function that hands on the unfinished jobs. */
export function watchJobRecords(simulation: Simulation, { jobs: take }: RowTakers): (() => void) | undefined {
  if (take === undefined) return undefined;
  const trace = observeUntil(simulation.trace, simulation.end);
  const open = new Map<string, OpenJob>();
  trace.subscribe('job', (observation) => {
    if (!isMeasured(simulation, observation.submittedAt)) return;
    const id = `${observation.job} ${observation.service}`;
    if (observation.change === 'submitted') open.set(id, { submission: observation });
    else {
      take(rowOf(observation, open.get(id)?.startedAt));
      open.delete(id);
    }
  });
  trace.subscribe('task', ({ change, time, job, service }) => {
    const known = change === 'started' ? open.get(`${job} ${service}`) : undefined;
    if (known !== undefined) known.startedAt ??= time;
  });
  return () => {
    for (const { submission, startedAt } of open.values()) take(rowOf(submission, startedAt));
  };
}
