/**
 * The calls of a server to other services on behalf of a request: one after the other, or together with the one before
 * it. Which of them a request makes follows from the request alone, so that every attempt makes the same, under every
 * balancer. None may take longer than the caller of the request still waits; with no time left, a call fails unmade.
 * A failed required call ends the request when those that were made together with it are over.
 */
import type { Environment } from '../../algorithms/environment.ts';
import { mix32, murmur3 } from '../../core/hash.ts';
import type { CallSpec, Egress } from '../egress.ts';
import type { ServerJob, ServerJobs } from './server-job.ts';

export interface ServerCalls {
  /** `finish` is told when all are over. */
  start(job: ServerJob): void;
}

export interface ServerCallsPlan {
  readonly jobs: ServerJobs;
  readonly calls: readonly CallSpec[];
  /** In the order of `calls`. */
  readonly egresses: readonly Egress[];
  /** Make the choice of calls the run's and the service's own. */
  readonly seed: number;
  readonly service: string;
}

/** `failed`: a required call has. */
export type CallsOver = (job: ServerJob, failed: boolean) => void;

/** How far the calls of a request have got. */
interface Progress {
  readonly job: ServerJob;
  failed: boolean;
  /** The next to make, and how many have not come back. */
  next: number;
  open: number;
}

const TWO_TO_MINUS_32 = 2.3283064365386963e-10;

export function createServerCalls(
  environment: Pick<Environment, 'now'>,
  { jobs, calls, egresses, seed, service }: ServerCallsPlan,
  finish: CallsOver,
): ServerCalls {
  const salts = calls.map((_, index) => murmur3(`${service}/${index}`, mix32(seed)));

  function wants(job: ServerJob, index: number): boolean {
    return mix32(mix32(jobs.call(job) ^ salts[index]) ^ jobs.from(job)) * TWO_TO_MINUS_32 < calls[index].share;
  }

  function make(progress: Progress): void {
    const { job, next } = progress;
    const { timeout, required } = calls[next];
    const left = jobs.patienceLeft(job, environment.now());
    if (left <= 0) {
      progress.failed ||= required;
      return;
    }
    progress.open++;
    const request = {
      key: jobs.key(job),
      session: jobs.session(job),
      priority: jobs.priority(job),
      timeout: Math.min(timeout, left),
    };
    egresses[next].call(request, (ok) => {
      if (!ok && required) progress.failed = true;
      progress.open--;
      if (progress.open === 0) goOn(progress);
    });
  }

  function goOn(progress: Progress): void {
    while (!progress.failed && progress.next < calls.length) {
      // One more, so that a call that is over at once does not go on from here a second time.
      progress.open = 1;
      do {
        if (wants(progress.job, progress.next)) make(progress);
        progress.next++;
      } while (progress.next < calls.length && calls[progress.next].parallel);
      progress.open--;
      if (progress.open > 0) return;
    }
    finish(progress.job, progress.failed);
  }

  return { start: (job) => goOn({ job, failed: false, next: 0, open: 0 }) };
}
