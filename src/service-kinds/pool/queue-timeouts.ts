/** The requests of one server that leave its queue after `queue.timeout` (reneging), each with a timer of its own. */
import type { Environment, TimerId } from '../../algorithms/environment.ts';
import type { Micros } from '../../core/time.ts';
import type { ServerJob } from './server-job.ts';

/** The timer of a job is this plus the job, which is above all other timers of a server. */
export const FIRST_QUEUE_TIMER: TimerId = 1 << 30;

export class QueueTimeouts {
  private readonly environment: Pick<Environment, 'setTimer' | 'cancelTimer'>;
  private readonly draw: () => Micros;
  private readonly deadlines = new Map<ServerJob, Micros>();

  constructor(environment: QueueTimeouts['environment'], draw: () => Micros) {
    this.environment = environment;
    this.draw = draw;
  }

  /** The job enters the queue for the first time. */
  start(job: ServerJob, now: Micros): void {
    const timeout = Math.round(this.draw());
    this.deadlines.set(job, now + timeout);
    this.environment.setTimer(FIRST_QUEUE_TIMER + job, timeout);
  }

  /** After a pause of the server, a slot can become free before the timers that are due have fired. */
  isOverdue(job: ServerJob, now: Micros): boolean {
    return now > (this.deadlines.get(job) ?? now);
  }

  /** The job has left the queue, or has never been in it. */
  stop(job: ServerJob): void {
    if (this.deadlines.delete(job)) this.environment.cancelTimer(FIRST_QUEUE_TIMER + job);
  }
}
