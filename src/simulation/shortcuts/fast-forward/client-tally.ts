/** The outcomes of the clients' requests in simulated windows. Clients go by their index in the scenario. */
import { getOrCreate } from '../../../core/get-or-create.ts';
import { createHistogram, type Histogram } from '../../../core/statistics/histogram.ts';
import { type Micros, toSeconds } from '../../../core/time.ts';
import type { CallFailure } from '../../../engine/kernel/observations/call-failure.ts';
import type { FailureExample } from '../../../engine/kernel/observations/extrapolation.ts';
import {
  ANSWERED,
  type Caller,
  INVOKED,
  type OperationRows,
} from '../../../engine/kernel/observations/observation-columns.ts';
import type { Trace } from '../../../engine/kernel/trace.ts';
import { covers } from '../../../engine/measure/objective/objective.ts';
import type { WaitLog } from '../../../engine/service-runtime/extrapolation/wait-log.ts';
import type { ClientSpec } from '../../../engine/workload/client.ts';
import type { Simulation } from '../../build-simulation.ts';
import { isBlamedOnMisses } from './slow-requests.ts';

export interface SampledFailures {
  /** The latest one. */
  example: FailureExample;
  count: number;
}

/** The requests of one operation from one client machine. */
export interface CallerTally {
  ended: number;
  failed: number;
  /** By reason and evidence. */
  readonly failures: Map<string, SampledFailures>;
}

export interface KnownCaller {
  readonly caller: Caller;
  readonly client: number;
  /** Names the client's operation and its `region`. All zones in that share its histogram. */
  readonly operation: string;
  /** Empty unless latencies are measured by region. */
  readonly region: string;
}

export class ClientTally {
  /** By client. */
  readonly ended: number[];
  readonly failed: number[];
  /** The requests that took more than one attempt, if the client counts them. Extra requests are not among them. */
  readonly retried: number[];
  readonly callers = new Map<KnownCaller, CallerTally>();
  /** Seconds, by `KnownCaller.operation`. */
  readonly latencies = new Map<string, Histogram>();

  constructor(clients: number) {
    this.ended = new Array<number>(clients).fill(0);
    this.failed = new Array<number>(clients).fill(0);
    this.retried = new Array<number>(clients).fill(0);
  }

  get requests(): number {
    return this.ended.reduce((sum, count) => sum + count, 0);
  }

  get failures(): number {
    return this.failed.reduce((sum, count) => sum + count, 0);
  }

  of(caller: KnownCaller): CallerTally {
    return getOrCreate(this.callers, caller, () => ({ ended: 0, failed: 0, failures: new Map() }));
  }

  /** Counts a request that was answered after `latency`, or that failed. */
  record(known: KnownCaller, latency: Micros, failure: FailureExample | undefined): void {
    this.of(known).ended++;
    this.ended[known.client]++;
    if (failure === undefined) getOrCreate(this.latencies, known.operation, createHistogram).record(toSeconds(latency));
    else this.addFailure(known, failure);
  }

  addFailure(known: KnownCaller, example: FailureExample): void {
    const own = this.of(known);
    own.failed++;
    this.failed[known.client]++;
    const key = `${example.change} ${example.reason} ${nameOfEvidence(example.failure)}`;
    own.failures.set(key, { example, count: 1 + (own.failures.get(key)?.count ?? 0) });
  }

  add(other: ClientTally): void {
    for (const [client, retried] of other.retried.entries()) this.retried[client] += retried;
    for (const [known, { ended, failed, failures }] of other.callers) {
      const sum = this.of(known);
      sum.ended += ended;
      sum.failed += failed;
      this.ended[known.client] += ended;
      this.failed[known.client] += failed;
      for (const [key, { example, count }] of failures) {
        sum.failures.set(key, { example, count: count + (sum.failures.get(key)?.count ?? 0) });
      }
    }
    for (const [operation, histogram] of other.latencies) {
      if (histogram.count > 0) getOrCreate(this.latencies, operation, createHistogram).merge(histogram);
    }
  }
}

/** Counts requests when they end. */
export class ClientCounter {
  /** In the order of their first request. */
  readonly known: KnownCaller[] = [];
  /** The requests that were simulated in the whole run, and the failed ones by client. */
  simulated = 0;
  readonly failed: number[];
  /** By client: the simulated requests that were made after the warm-up. */
  readonly measured: number[];
  /** The longest time that any request has taken to end. */
  slowest: Micros = 0;
  /** The requests that took longer than another client would wait. */
  overdue = 0;
  /** See `SlowRequests`. They are counted only with a log of the misses. */
  readonly slow = { blamed: 0, background: 0 };
  private readonly shortestTimeout: Micros;
  private readonly objective: Simulation['scenario']['objective'];
  private readonly within: Micros;
  private readonly misses: WaitLog | undefined;
  private readonly trace: Trace;
  private readonly clients: readonly ClientSpec[];
  private readonly regionOf: ReadonlyMap<string, string>;
  private readonly byName = new Map<string, KnownCaller>();
  private readonly histograms = new Map<string, Histogram>();
  /** By client: its requests so far that took more than one attempt. */
  private readonly retried: () => readonly number[];
  private retriedBefore: readonly number[];
  private tally: ClientTally;

  constructor(simulation: Simulation, regions: ReadonlyMap<string, ReadonlyMap<string, string>>, misses?: WaitLog) {
    const { trace } = simulation;
    const { clients, objective } = simulation.scenario;
    this.retried = () =>
      simulation.clients.map(({ loads }) => loads.reduce((sum, load) => sum + (load.retried?.() ?? 0), 0));
    this.retriedBefore = this.retried();
    this.regionOf = new Map([...regions.values()].flatMap((byZone) => [...byZone]));
    this.trace = trace;
    this.shortestTimeout = Math.min(...clients.map(({ timeout }) => timeout));
    this.objective = objective;
    this.within = objective?.within ?? Infinity;
    this.misses = misses;
    this.clients = clients;
    this.failed = clients.map(() => 0);
    this.measured = clients.map(() => 0);
    this.tally = new ClientTally(clients.length);
    const callers = trace.operations.bySubject((caller) => {
      if (!clients.some(({ name }) => name === caller.client)) return null;
      const known = this.knownAs(caller);
      return { known, latencies: getOrCreate(this.histograms, known.operation, createHistogram) };
    });
    trace.operations.take((rows) => {
      for (let i = 0; i < rows.count; i++) {
        const of = callers.get(rows.subjects[i]);
        if (of !== null && rows.changes[i] !== INVOKED) this.count(of.known, of.latencies, rows, i);
      }
    });
  }

  /** `caller` belongs to a client of the scenario. */
  knownAs(caller: Caller): KnownCaller {
    return getOrCreate(this.byName, `${caller.node} ${caller.f} ${caller.service} ${caller.client}`, () => {
      const client = this.clients.findIndex(({ name }) => name === caller.client);
      const region = this.regionOf.get(caller.zone) ?? '';
      const known = { caller, client, region, operation: `${client} ${caller.f}${region}` };
      this.known.push(known);
      return known;
    });
  }

  beginWindow(): void {
    this.trace.operations.flush();
    this.tally = new ClientTally(this.failed.length);
    this.retriedBefore = this.retried();
    for (const histogram of this.histograms.values()) histogram.clear();
  }

  /** Valid until the next `beginWindow`. */
  endWindow(): ClientTally {
    this.trace.operations.flush();
    for (const [operation, histogram] of this.histograms) this.tally.latencies.set(operation, histogram);
    for (const [client, total] of this.retried().entries())
      this.tally.retried[client] = total - this.retriedBefore[client];
    return this.tally;
  }

  private count(known: KnownCaller, latencies: Histogram, rows: OperationRows, i: number): void {
    const { tally } = this;
    const own = tally.callers.get(known) ?? tally.of(known);
    const change = rows.changes[i];
    const latency = rows.times[i] - rows.madeAt[i];
    if (latency > this.slowest) this.slowest = latency;
    if (latency > this.shortestTimeout) this.overdue++;
    if (latency > this.within) this.countSlow(known, rows.madeAt[i], rows.times[i]);
    if (rows.madeAt[i] >= 0) this.measured[known.client]++;
    this.simulated++;
    own.ended++;
    tally.ended[known.client]++;
    if (change === ANSWERED) {
      latencies.record(toSeconds(latency));
      return;
    }
    this.failed[known.client]++;
    tally.addFailure(known, {
      change: change as FailureExample['change'],
      reason: rows.reasons[i],
      failure: rows.failures[i],
    });
  }

  private countSlow({ caller }: KnownCaller, from: Micros, to: Micros): void {
    const { misses, objective, within } = this;
    if (misses === undefined || objective === undefined) return;
    if (isBlamedOnMisses(misses, from, to, within)) this.slow.blamed++;
    else if (covers(objective, `${caller.client}.${caller.f}`)) this.slow.background++;
  }
}

const nameOfEvidence = (failure: CallFailure | undefined): string =>
  failure === undefined
    ? ''
    : `${failure.service} ${failure.symptom} ${failure.release} ${failure.symptom === 'instance-down' ? failure.node : ''} ${nameOfEvidence(failure.blockedBy?.call ?? failure.suspect)}`;
