/** Finds requests by what a cancellation says of them. */
import type { ProcessId } from '../../algorithms/environment.ts';
import { getOrCreate } from '../../core/get-or-create.ts';
import { NO_JOB, type ServerJob, type ServerJobs } from './server-job.ts';

/** Above the number of attempts at a call. */
const ATTEMPTS = 1024;

export class CancelIndex {
  /** By caller, then by call and attempt. */
  private readonly known = new Map<ProcessId, Map<number, ServerJob>>();
  private readonly jobs: ServerJobs;

  constructor(jobs: ServerJobs, first: readonly ServerJob[]) {
    this.jobs = jobs;
    for (const job of first) this.add(job);
  }

  add(job: ServerJob): void {
    const ofCaller = getOrCreate(this.known, this.jobs.from(job), () => new Map<number, ServerJob>());
    ofCaller.set(this.nameOf(job), job);
  }

  remove(job: ServerJob): void {
    this.known.get(this.jobs.from(job))?.delete(this.nameOf(job));
  }

  find(from: ProcessId, call: number, attempt: number): ServerJob {
    return this.known.get(from)?.get(call * ATTEMPTS + attempt) ?? NO_JOB;
  }

  private nameOf(job: ServerJob): number {
    return this.jobs.call(job) * ATTEMPTS + this.jobs.attempt(job);
  }
}
