/** The requests in progress at a server whose discipline may interrupt them. Only a request that is being computed can be interrupted. */
import type { ProcessId } from '../../algorithms/environment.ts';
import type { RequestQueue } from '../../algorithms/queueing/discipline.ts';
import type { Micros } from '../../core/time.ts';
import type { Cluster } from '../../engine/cluster/cluster.ts';
import { NO_JOB, type ServerJob, type ServerJobs } from './server-job.ts';

export type CpuControl = Pick<Cluster, 'resizeCompute' | 'cancelCompute'>;

/** Undefined if the job is neither on a core nor waiting for one. */
export function workLeft(cpu: CpuControl, process: ProcessId, job: ServerJob): Micros | undefined {
  let found: Micros | undefined;
  cpu.resizeCompute(process, job, (left) => {
    found = left;
    return left;
  });
  return found;
}

export class Preemption {
  private readonly cpu: CpuControl;
  private readonly process: ProcessId;
  private readonly jobs: ServerJobs;
  private readonly inProgress = new Set<ServerJob>();
  private readonly suspended = new Set<ServerJob>();

  constructor(cpu: CpuControl, process: ProcessId, jobs: ServerJobs) {
    this.cpu = cpu;
    this.process = process;
    this.jobs = jobs;
  }

  /** The job gets a slot. Returns whether it resumes, so that its `work` is what it still needs. */
  started(job: ServerJob): boolean {
    this.inProgress.add(job);
    return this.suspended.delete(job);
  }

  left(job: ServerJob): void {
    this.inProgress.delete(job);
    this.suspended.delete(job);
  }

  /** Takes the job that the queue chooses off its core, and returns it; or `NO_JOB`. */
  interruptFor(arrived: ServerJob, queue: RequestQueue): ServerJob {
    const { cpu, process, jobs } = this;
    const computing: ServerJob[] = [];
    for (const job of this.inProgress) {
      const left = workLeft(cpu, process, job);
      if (left === undefined) continue;
      jobs.setWork(job, left);
      computing.push(job);
    }
    const chosen = queue.preempt?.(arrived, computing) ?? NO_JOB;
    if (chosen === NO_JOB) return NO_JOB;
    cpu.cancelCompute(process, chosen);
    this.inProgress.delete(chosen);
    this.suspended.add(chosen);
    return chosen;
  }
}
