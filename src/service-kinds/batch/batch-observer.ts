/**
 * Observes a batch cluster with a global view: attempts start and end where they run, before the manager learns of it.
 * It never influences the run.
 */

import type { Micros } from '../../core/time.ts';
import type { Kernel } from '../../engine/kernel/kernel.ts';
import type { NodeId } from '../../engine/kernel/observation.ts';
import { hasEnded, watchProcesses } from '../../engine/kernel/observations/process-state.ts';
import type { Trace } from '../../engine/kernel/trace.ts';
import type { SubmittedJob } from './batch.ts';
import type { TaskAttempt } from './batch-messages.ts';
import type { JobObservation, TaskObservation } from './observations.ts';

export interface BatchObserver {
  submitted(job: number, of: SubmittedJob): void;
  over(job: number, change: 'finished' | 'failed'): void;
  started(attempt: TaskAttempt, node: NodeId): void;
  /** `finished`: counts as `superseded` if another attempt at the task has come to its end before. */
  ended(attempt: TaskAttempt, change: Exclude<TaskObservation['change'], 'started'>): void;
  runningOn(node: NodeId): number;
}

interface ObservedJob {
  readonly of: SubmittedJob;
  readonly submittedAt: Micros;
  startedAt: Micros | undefined;
  readonly finished: Set<number>;
}

function longestOf(runtimes: readonly Micros[]): Micros {
  let longest = 0;
  for (const runtime of runtimes) longest = Math.max(longest, runtime);
  return longest;
}

export function createBatchObserver(kernel: Kernel, trace: Trace, service: string): BatchObserver {
  const jobs = new Map<number, ObservedJob>();
  const running = new Map<number, { readonly attempt: TaskAttempt; readonly node: NodeId }>();

  function publishTask(
    { job, task, copy, cores, memory }: TaskAttempt,
    node: NodeId,
    change: TaskObservation['change'],
  ): void {
    if (!trace.wants('task')) return;
    trace.publish({ kind: 'task', time: kernel.now, service, node, job, task, copy, change, cores, memory });
  }

  function publishJob(
    job: number,
    { of, submittedAt, startedAt }: ObservedJob,
    change: JobObservation['change'],
  ): void {
    const { jobClass, user, runtimes, deadline } = of;
    const late = kernel.now - submittedAt > deadline;
    const tasks = runtimes.length;
    const observation = { kind: 'job', time: kernel.now, service, job, jobClass, user, tasks, change } as const;
    trace.publish({
      ...observation,
      runtime: longestOf(runtimes),
      submittedAt,
      ...(startedAt === undefined ? {} : { startedAt }),
      ...(Number.isFinite(deadline) && { dueAt: submittedAt + deadline }),
      late,
    });
  }

  function ended(attempt: TaskAttempt, change: Exclude<TaskObservation['change'], 'started'>): void {
    const entry = running.get(attempt.id);
    if (entry === undefined) return;
    running.delete(attempt.id);
    const finished = jobs.get(attempt.job)?.finished;
    const first = finished !== undefined && !finished.has(attempt.task);
    if (change === 'finished') {
      finished?.add(attempt.task);
      if (trace.wants('served')) trace.publish({ kind: 'served', time: kernel.now, service, node: entry.node });
    }
    publishTask(attempt, entry.node, change === 'finished' && !first ? 'superseded' : change);
  }

  // A machine without power cannot report the attempts that were lost with it.
  watchProcesses(trace, service, ({ node, state }) => {
    if (!hasEnded(state)) return;
    for (const entry of [...running.values()]) if (entry.node === node) ended(entry.attempt, 'failed');
  });

  return {
    submitted(job, of) {
      const entry: ObservedJob = { of, submittedAt: kernel.now, startedAt: undefined, finished: new Set() };
      jobs.set(job, entry);
      publishJob(job, entry, 'submitted');
    },
    over(job, change) {
      const entry = jobs.get(job);
      if (entry === undefined) return;
      jobs.delete(job);
      publishJob(job, entry, change);
    },
    started(attempt, node) {
      running.set(attempt.id, { attempt, node });
      const job = jobs.get(attempt.job);
      if (job !== undefined) job.startedAt ??= kernel.now;
      publishTask(attempt, node, 'started');
    },
    ended,
    runningOn: (node) => [...running.values()].filter((entry) => entry.node === node).length,
  };
}
