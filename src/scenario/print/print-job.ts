/** Prints a class of jobs. */
import type { JobClassSpec } from '../../workload/job-class.ts';
import { printRecord, Resolved } from '../decode/record.ts';
import { jobShape } from '../format/job-shape.ts';
import { printArrivals } from './print-arrivals.ts';
import type { Mapping } from './yaml-layout.ts';
import { same } from './yaml-layout.ts';

export function printJob({ name, user, arrivals, tasks, runtime, straggler, ...job }: JobClassSpec): Mapping {
  const recorded = arrivals.kind === 'timestamps' ? arrivals.jobs : undefined;
  return printRecord(jobShape, {
    ...job,
    user: user === name ? undefined : user,
    arrivals: new Resolved(printArrivals(arrivals)),
    tasks: recorded?.tasks === undefined ? tasks : undefined,
    runtime: recorded?.runtimes === undefined ? runtime : undefined,
    straggler: same(straggler, { chance: 0, factor: 1 }) ? undefined : straggler,
  });
}
