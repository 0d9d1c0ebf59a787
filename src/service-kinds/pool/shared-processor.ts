/**
 * Egalitarian processor sharing: each of n requests computes on min(1, cores / n) of a core. There is no time quantum and no cost of
 * switching.
 *
 * The server keeps one *slice*, an ordinary job of the machine's CPU, on each core that it can use. The slices are as long as the next
 * completion is away, and their progress is divided among the requests. Pauses, slowdowns and other processes therefore act as usual.
 */
import type { ProcessId } from '../../algorithms/environment.ts';
import { firstIndex } from '../../core/first-index.ts';
import type { Micros } from '../../core/time.ts';
import type { Cluster } from '../../engine/cluster/cluster.ts';
import type { ServerJob } from './server-job.ts';

/** The token of all slices. It lies below those of health checks. */
export const SLICE = -(1 << 30) - 1;

/** Events fall on whole microseconds, so a request with less work left is complete. */
const ROUNDING = 0.5;

export class SharedProcessor {
  private readonly cluster: Cluster;
  private readonly process: ProcessId;
  private readonly cores: number;
  /** Ascending by the value of `attained` at which each is complete. */
  private readonly requests: { readonly job: ServerJob; readonly doneAt: number }[] = [];
  /** The work that a request would have received if it had been there since the server was last idle. */
  private attained = 0;
  private slices = 0;
  /** The work of all slices when they were last sized. */
  private planned = 0;

  constructor(cluster: Cluster, process: ProcessId, cores: number) {
    this.cluster = cluster;
    this.process = process;
    this.cores = cores;
  }

  /** Requests slow each other down. */
  get isSaturated(): boolean {
    return this.requests.length > this.cores;
  }

  add(job: ServerJob, work: Micros): void {
    this.advance();
    const doneAt = this.attained + work;
    const place = firstIndex(this.requests, (other) => other.doneAt > doneAt);
    this.requests.splice(place, 0, { job, doneAt });
    this.plan();
  }

  /** Returns false if the request is not being computed. */
  remove(job: ServerJob): boolean {
    const place = this.requests.findIndex((request) => request.job === job);
    if (place < 0) return false;
    this.advance();
    this.requests.splice(place, 1);
    this.plan();
    return true;
  }

  /** A slice has ended. Returns the requests that are complete. */
  takeCompleted(): ServerJob[] {
    this.slices--;
    this.advance();
    const count = firstIndex(this.requests, ({ doneAt }) => doneAt > this.attained + ROUNDING);
    const completed = this.requests.splice(0, count);
    this.plan();
    return completed.map(({ job }) => job);
  }

  private advance(): void {
    let done = this.planned;
    this.cluster.resizeCompute(this.process, SLICE, (left) => {
      done -= left;
      return left;
    });
    this.attained = this.requests.length === 0 ? 0 : this.attained + done / this.requests.length;
  }

  private plan(): void {
    const { cluster, process, requests } = this;
    const wanted = Math.min(this.cores, requests.length);
    if (wanted < this.slices) {
      cluster.cancelCompute(process, SLICE);
      this.slices = 0;
    }
    if (wanted === 0) return;
    this.planned = Math.max(0, requests[0].doneAt - this.attained) * requests.length;
    const length = this.planned / wanted;
    cluster.resizeCompute(process, SLICE, () => length);
    for (; this.slices < wanted; this.slices++) cluster.compute(process, length, SLICE);
  }
}
