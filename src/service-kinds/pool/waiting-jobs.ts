/** The requests of one server that hold a slot but no core (`waitTime`), each with a timer of its own. */
import type { Environment, TimerId } from '../../algorithms/environment.ts';
import type { Micros } from '../../core/time.ts';
import { NO_JOB, type ServerJob } from './server-job.ts';

export class WaitingJobs {
  private readonly environment: Pick<Environment, 'setTimer' | 'cancelTimer'>;
  private readonly firstTimer: TimerId;
  private readonly draw: (job: ServerJob) => Micros;
  /** By timer, counted from `firstTimer`. */
  private readonly jobs: ServerJob[] = [];
  private readonly free: number[] = [];

  constructor(environment: WaitingJobs['environment'], firstTimer: TimerId, draw: (job: ServerJob) => Micros) {
    this.environment = environment;
    this.firstTimer = firstTimer;
    this.draw = draw;
  }

  get length(): number {
    return this.jobs.length - this.free.length;
  }

  /** `slowness` multiplies the time that is drawn. */
  add(job: ServerJob, slowness: number): void {
    const index = this.free.pop() ?? this.jobs.length;
    this.jobs[index] = job;
    this.environment.setTimer(this.firstTimer + index, Math.round(this.draw(job) * slowness));
  }

  /** The job whose timer has fired. */
  take(timer: TimerId): ServerJob {
    const index = timer - this.firstTimer;
    const job = this.jobs[index];
    this.jobs[index] = NO_JOB;
    this.free.push(index);
    return job;
  }

  /** Ends the wait of a job. Returns false if it is not among the waiting ones. */
  cancel(job: ServerJob): boolean {
    const index = this.jobs.indexOf(job);
    if (index < 0) return false;
    this.environment.cancelTimer(this.firstTimer + index);
    this.take(this.firstTimer + index);
    return true;
  }
}
