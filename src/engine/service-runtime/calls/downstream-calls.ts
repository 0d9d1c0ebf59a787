/**
 * The calls of a server to other services on behalf of a request: one after the other, or together with the one before
 * it. Which of them a request makes follows from the request's id, so that every attempt makes the same, under every
 * balancer. Unless the server ignores deadlines, none may take longer than the caller of the request still waits; with no time left, a call fails unmade.
 * A failed required call ends the request when those that were made together with it are over.
 */

import type { Environment } from '../../../algorithms/environment.ts';
import { mix32, mixIn } from '../../../core/hash.ts';
import type { Micros } from '../../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { CallFailure } from '../../kernel/observations/call-failure.ts';
import type { CallSpec, Egress, RequestContext } from '../egress.ts';
import type { SessionPath } from '../probe-path.ts';
import { type CallEntry, type CallOption, entriesOf, keySaltOf, pickOption, placeOf } from './call-entries.ts';
import { isMadeOn } from './endpoints.ts';
import { HeldConnections } from './held-connections.ts';
import { saltOf } from './request-draws.ts';

/** An attempt of a request, as its caller identifies it. */
export interface AttemptName {
  readonly from: number;
  readonly call: number;
  readonly attempt: number;
}

/** Why the calls of a request have failed it, or have not ended yet. */
export interface CallsFailure {
  /** The call to another service that failed, or that the request is waiting for. */
  readonly downstream?: CallFailure;
  /** The request ran out of time, and spent more of it in the server's queue or in its own work than on that call. */
  readonly delay?: 'queue' | 'work';
}

/** Reads the requests of a server, however it stores them. Times named *on* are simulated time, for observers only. */
export interface RequestFields<Job> {
  from(job: Job): number;
  call(job: Job): number;
  attempt(job: Job): number;
  key(job: Job): number;
  session(job: Job): number;
  priority(job: Job): number;
  context(job: Job): RequestContext | undefined;
  /** How much longer its caller waits; `now` is on the server's clock. */
  timeLeft(job: Job, now: Micros): Micros;
  arrivedOn(job: Job): Micros;
  startedOn(job: Job): Micros;
}

export interface CallsPlan<Job> {
  readonly jobs: RequestFields<Job>;
  readonly calls: readonly CallSpec[];
  /** In the order of `calls`. */
  readonly egresses: readonly Egress[];
  readonly steps: CallSteps;
  readonly node: NodeId;
  readonly simulatedClock: { readonly now: Micros };
  readonly paths?: readonly SessionPath[];
  /** Whether the calls pass on the endpoint of their request. */
  readonly passesEndpoint: boolean;
  /** Calls are made with their own timeouts, also after the request's caller has given up. */
  readonly ignoresDeadline?: boolean;
  /** Told of each request that is answered in time although an optional call has failed. */
  degraded?(): void;
  /** See `PolicyRecorder`. */
  readonly countLimit?: ((counter: string) => void) | undefined;
}

export const CALL_TIMEOUTS = 'timeouts of calls';
/** A timer runs on the clock of its machine, so it may fire a little early in simulated time. */
const NEARLY_ALL = 0.999;

/** `failure`: undefined unless a required call has failed. */
export type CallsEnd<Job> = (job: Job, failure: CallsFailure | undefined) => void;

/** An entry of `calls`. */
interface Step {
  readonly entry: CallEntry;
  readonly parallel: boolean;
  readonly by: 'share' | 'key' | undefined;
  readonly salt: number;
}

/** The steps of every request, and those of each endpoint that has calls of its own. All servers of a pool share them. */
export interface CallSteps {
  readonly all: readonly Step[];
  readonly byEndpoint: ReadonlyMap<string | undefined, readonly Step[]> | undefined;
}

/** A call is salted with its target, so a request that needs that target also needs it at a service that it falls back to. */
export function callSteps(calls: readonly CallSpec[], seed: number): CallSteps {
  const lastSalts = new Map<string | undefined, number>();
  const steps = entriesOf(calls).map((entry): Step => {
    const [{ call, index }] = entry;
    const by = call.choice?.by;
    const earlier = calls.slice(0, index).filter(({ target }) => target === call.target).length;
    const own = by === 'key' ? keySaltOf(entry, seed) : saltOf(`call/${call.target}/${earlier}`, seed);
    const salt = (call.correlated && lastSalts.get(call.onEndpoint)) ?? own;
    if (by === undefined && call.share < 1) lastSalts.set(call.onEndpoint, salt);
    return { entry, parallel: call.parallel, by, salt };
  });
  const stepsOn = (endpoint?: string): Step[] => steps.filter(({ entry }) => isMadeOn(endpoint, entry[0].call));
  const endpoints = new Set(calls.flatMap(({ onEndpoint }) => onEndpoint ?? []));
  return {
    all: stepsOn(),
    byEndpoint: endpoints.size === 0 ? undefined : new Map([...endpoints].map((name) => [name, stepsOn(name)])),
  };
}

/** The first tier knows a request without a context by its client's number for it. */
export const requestIdOf = <Job>(jobs: RequestFields<Job>, job: Job): number =>
  jobs.context(job)?.id ?? mixIn(mix32(jobs.from(job)), jobs.call(job));

/** The number in [0, 1) that decides whether a request makes a call: it does if the number is below the call's share. */
export const drawOf = <Job>(jobs: CallsPlan<Job>['jobs'], job: Job, salt: number): number =>
  placeOf(requestIdOf(jobs, job), salt);

/** The salt of the first call with a share in the list of an endpoint or of the service, if that call is `correlated`. */
export function leadingSalt({ all, byEndpoint }: CallSteps, endpoint?: string): number | undefined {
  const first = (byEndpoint?.get(endpoint) ?? all).find(
    ({ by, entry: [{ call }] }) => by === undefined && call.share < 1 && call.onEndpoint === endpoint,
  );
  return first?.entry[0].call.correlated && first.salt;
}

/** How far the calls of a request have got. */
interface Progress<Job> {
  readonly job: Job;
  /** See `requestIdOf`. */
  readonly id: number;
  readonly steps: readonly Step[];
  failure: CallsFailure | undefined;
  /** The next to make, and how many have not come back. */
  next: number;
  open: number;
  /** The call that has failed after the longest time, required or not. */
  slowest: CallFailure | undefined;
  /** Undefined until a call holds its connection. */
  held: HeldConnections | undefined;
}

/** A call in flight. Those of a server form a list, the oldest first. */
interface OpenCall<Job> {
  readonly progress: Progress<Job>;
  /** In `calls`. */
  readonly index: number;
  /** In simulated time. */
  readonly since: Micros;
  /** What `Egress.call` returned. */
  handle: unknown;
  older: OpenCall<Job> | undefined;
  newer: OpenCall<Job> | undefined;
}

/** A request that has failed, as its caller identifies it. */
type FailedRequest = AttemptName & { readonly failure: CallsFailure };

/** A caller can give up while the error reply is on its way, so the server remembers this many failed requests. */
const FAILURES_KEPT = 8;

export class DownstreamCalls<Job> {
  /** How many requests are waiting for calls. */
  requests = 0;
  private readonly environment: Pick<Environment, 'now'>;
  private readonly plan: CallsPlan<Job>;
  private readonly finish: CallsEnd<Job>;
  private readonly steps: readonly Step[];
  private readonly byEndpoint: ReadonlyMap<string | undefined, readonly Step[]> | undefined;
  private readonly failures: FailedRequest[] = [];
  private oldest: OpenCall<Job> | undefined = undefined;
  private newest: OpenCall<Job> | undefined = undefined;

  constructor(environment: Pick<Environment, 'now'>, plan: CallsPlan<Job>, finish: CallsEnd<Job>) {
    this.environment = environment;
    this.plan = plan;
    this.finish = finish;
    this.steps = plan.steps.all;
    this.byEndpoint = plan.steps.byEndpoint;
  }

  /** `only`: the steps to make, for a server that chooses them itself. */
  start(job: Job, only?: readonly Step[]): void {
    this.requests++;
    const steps = only ?? this.byEndpoint?.get(this.plan.jobs.context(job)?.endpoint) ?? this.steps;
    const id = requestIdOf(this.plan.jobs, job);
    this.goOn({ job, id, steps, failure: undefined, next: 0, open: 0, slowest: undefined, held: undefined });
  }

  /** Why an attempt has no answer yet; undefined if it is not waiting for a call. */
  inspect({ from, call, attempt }: AttemptName): CallsFailure | undefined {
    const { jobs, calls } = this.plan;
    for (let open = this.oldest; open !== undefined; open = open.newer) {
      const { job, failure } = open.progress;
      if (jobs.call(job) !== call || jobs.from(job) !== from || jobs.attempt(job) !== attempt) continue;
      const awaited = this.requiredBeside(open) ?? open;
      return failure ?? this.outOfTime(open.progress, awaited.since, this.evidenceOf(awaited), calls[awaited.index]);
    }
    return this.failures.find((each) => each.call === call && each.from === from && each.attempt === attempt)?.failure;
  }

  /** Why the oldest call in flight has no answer yet. */
  inspectOldest(): CallFailure | undefined {
    return this.oldest && this.evidenceOf(this.requiredBeside(this.oldest) ?? this.oldest);
  }

  /** The first required call among `first` and the later parallel calls of its request. */
  private requiredBeside(first: OpenCall<Job>): OpenCall<Job> | undefined {
    for (let open: OpenCall<Job> | undefined = first; open?.progress === first.progress; open = open.newer) {
      if (this.plan.calls[open.index].required) return open;
    }
    return undefined;
  }

  private choose({ job, id }: Progress<Job>, { entry, by, salt }: Step): CallOption | undefined {
    const { jobs, paths } = this.plan;
    let shares: readonly number[] | undefined;
    for (let i = 0; paths !== undefined && i < paths.length; i++) {
      const session = jobs.session(job);
      if (session >= paths[i].first && session < paths[i].end) shares = paths[i].shares;
    }
    return pickOption(entry, placeOf(by === 'key' ? jobs.key(job) : id, salt), shares);
  }

  /** Each call has an id of its own, except that a fallback repeats the call that has failed. */
  private contextOf({ job, id }: Progress<Job>, index: number): RequestContext {
    const { jobs, calls, passesEndpoint } = this.plan;
    return {
      id: mixIn(id, calls[index].isFallback ? index - 1 : index),
      endpoint: passesEndpoint ? jobs.context(job)?.endpoint : undefined,
    };
  }

  private goOn(progress: Progress<Job>): void {
    const { steps } = progress;
    while (progress.failure === undefined && progress.next < steps.length) {
      // One more, so that a call that is over at once does not go on from here a second time.
      progress.open = 1;
      do {
        const option = this.choose(progress, steps[progress.next]);
        if (option !== undefined) this.make(progress, option);
        progress.next++;
      } while (progress.next < steps.length && steps[progress.next].parallel);
      progress.open--;
      if (progress.open > 0) return;
    }
    this.requests--;
    progress.held?.end();
    if (progress.failure !== undefined) this.remember(progress.job, progress.failure);
    // Without a failure of the request, any call that has failed was optional or had a fallback.
    else if (progress.slowest !== undefined && this.plan.jobs.timeLeft(progress.job, this.environment.now()) > 0)
      this.plan.degraded?.();
    this.finish(progress.job, progress.failure);
  }

  private remember(job: Job, failure: CallsFailure): void {
    const { jobs } = this.plan;
    const request = { from: jobs.from(job), call: jobs.call(job), attempt: jobs.attempt(job), failure };
    if (this.failures.push(request) > FAILURES_KEPT) this.failures.shift();
  }

  private make(progress: Progress<Job>, { call, index, fallback }: CallOption): void {
    const { jobs, egresses, simulatedClock } = this.plan;
    const { job } = progress;
    const left = this.plan.ignoresDeadline ? call.timeout : jobs.timeLeft(job, this.environment.now());
    if (left <= 0) {
      if ((fallback?.call ?? call).required)
        progress.failure ??= this.outOfTime(progress, simulatedClock.now, undefined);
      return;
    }
    progress.open++;
    const request = {
      key: jobs.key(job),
      session: jobs.session(job),
      priority: jobs.priority(job),
      timeout: Math.min(call.timeout, left),
      context: this.contextOf(progress, index),
      write: jobs.context(job)?.write,
      holder: call.holdConnection && this.holderOf(progress),
    };
    const open: OpenCall<Job> = {
      progress,
      index,
      since: simulatedClock.now,
      handle: 0,
      older: this.newest,
      newer: undefined,
    };
    if (this.newest === undefined) this.oldest = open;
    else this.newest.newer = open;
    this.newest = open;
    open.handle = egresses[index].call(request, (ok, failure) => {
      this.unlink(open);
      if (!ok && simulatedClock.now - open.since >= NEARLY_ALL * request.timeout) this.plan.countLimit?.(CALL_TIMEOUTS);
      if (!ok) this.failed(open, failure ?? this.unanswered(open, simulatedClock.now - open.since >= request.timeout));
      if (!ok && fallback !== undefined && progress.failure === undefined) this.make(progress, fallback);
      progress.open--;
      if (progress.open === 0) this.goOn(progress);
    });
  }

  private holderOf(progress: Progress<Job>): HeldConnections {
    progress.held ??= new HeldConnections(() => {
      let open = this.oldest;
      while (open !== undefined && open.progress !== progress) open = open.newer;
      return open && this.evidenceOf(open);
    });
    return progress.held;
  }

  private unlink(open: OpenCall<Job>): void {
    const { older, newer } = open;
    // An ended call in the old generation would keep all later ones alive until a full collection.
    open.older = open.newer = undefined;
    if (older === undefined) this.oldest = newer;
    else older.newer = newer;
    if (newer === undefined) this.newest = older;
    else newer.older = older;
  }

  private failed({ progress, index, since }: OpenCall<Job>, downstream: CallFailure): void {
    const { jobs, calls } = this.plan;
    if (calls[index].required) {
      const hasTime = jobs.timeLeft(progress.job, this.environment.now()) > 0;
      progress.failure ??= hasTime ? { downstream } : this.outOfTime(progress, since, downstream, calls[index]);
    }
    if (lengthOf(downstream) >= lengthOf(progress.slowest)) progress.slowest = downstream;
  }

  /** Blames the longest wait of a request that has run out of time. `since`: when it made the `call` that `last` is about. */
  private outOfTime(
    { job, slowest }: Progress<Job>,
    since: Micros,
    last: CallFailure | undefined,
    call?: CallSpec,
  ): CallsFailure {
    const { jobs, simulatedClock } = this.plan;
    const queued = jobs.startedOn(job) - jobs.arrivedOn(job);
    const worked = since - jobs.startedOn(job) - lengthOf(slowest);
    const isLastLongest = last !== undefined && simulatedClock.now - since >= lengthOf(slowest);
    const followedBy = call?.required && !call.isFallback ? last : undefined;
    const downstream = isLastLongest ? last : slowest && { ...slowest, followedBy };
    const waited = isLastLongest ? simulatedClock.now - since : lengthOf(slowest);
    if (downstream !== undefined && waited >= Math.max(queued, worked)) return { downstream };
    return { downstream, delay: queued >= worked ? 'queue' : 'work' };
  }

  private evidenceOf(open: OpenCall<Job>): CallFailure {
    return this.plan.egresses[open.index].inspect?.(open.handle) ?? this.unanswered(open, true);
  }

  private unanswered({ index, since }: OpenCall<Job>, timedOut: boolean): CallFailure {
    const { calls, node, simulatedClock } = this.plan;
    return {
      service: calls[index].target,
      symptom: 'no-answer',
      caller: node,
      since,
      until: simulatedClock.now,
      timedOut,
    };
  }
}

const lengthOf = (failure: CallFailure | undefined): Micros =>
  failure === undefined ? 0 : failure.until - failure.since;
