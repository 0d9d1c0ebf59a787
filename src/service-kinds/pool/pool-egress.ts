/** Calls to a pool. A call that is not made for a user's request gets an id from the stream `context/<process>`. */
import type { ProcessId } from '../../algorithms/environment.ts';
import { type RandomStream, randomStream } from '../../core/random/random-stream.ts';
import type { CallFailure } from '../../engine/kernel/observations/call-failure.ts';
import { drawRequestId } from '../../engine/service-runtime/calls/request-draws.ts';
import { forwardsToStore } from '../../engine/service-runtime/calls/store-routes.ts';
import type { CallerSite, Egress, EgressCall, EgressDone, FailedCallEnd } from '../../engine/service-runtime/egress.ts';
import type { BaseSpec } from '../../engine/service-runtime/service.ts';
import type { InstallContext } from '../../engine/service-runtime/service-kind.ts';
import type { EndpointMix } from '../../engine/workload/client.ts';
import { cacheServiceOf } from '../cache/cache.ts';
import type { CallHandle } from './caller/in-flight-calls.ts';
import type { PoolCallEnd, PoolOutcome } from './caller/pool-call.ts';
import type { InstalledCaller } from './install-caller.ts';
import type { PoolSpec } from './pool.ts';
import { type RequestWork, requestWork } from './request-work.ts';

const HANDLED = ['retry', 'hedge', 'rateLimit'] as const;

export class PoolEgress implements Egress {
  private readonly caller: InstalledCaller;
  private readonly work: RequestWork;
  private readonly endpoints: EndpointMix | undefined;
  private readonly passesWrite: boolean;
  private readonly end: PoolCallEnd;
  private readonly standardWrite: boolean | undefined;
  private readonly random: RandomStream;
  readonly process: ProcessId;
  readonly handles = HANDLED;

  constructor(
    caller: InstalledCaller,
    target: PoolSpec,
    site: CallerSite,
    { seed, system }: Pick<InstallContext, 'seed' | 'system'>,
  ) {
    this.caller = caller;
    this.work = requestWork(target, seed);
    this.endpoints = site.call.endpoints;
    this.passesWrite = forwardsToStore(target.name, system.services);
    // The clients of a cache report the same reasons in all of its modes.
    this.end = cacheServiceOf(target) === undefined ? endWithReason : endWithoutReason;
    // A client or a load balancer that does not know whether a request is a write leaves that to the last load balancer.
    const isDecisive = system.services.some(({ name, role }: BaseSpec) => name === site.service && role === undefined);
    this.standardWrite = isDecisive || site.call.write ? site.call.write : undefined;
    this.random = randomStream(seed, `context/${site.name}`);
    this.process = caller.process;
  }

  call({ key, session, priority, timeout, exchange, write, context: sent }: EgressCall, replyTo: EgressDone): unknown {
    const id = sent?.id ?? drawRequestId(this.random);
    const endpoint = this.work.endpointOf(id, sent?.endpoint, this.endpoints);
    const context = this.passesWrite
      ? { id, endpoint, write: write ?? this.standardWrite }
      : id === sent?.id && endpoint === sent.endpoint
        ? sent
        : { id, endpoint };
    const work = this.work.workOf(id, endpoint);
    // A literal, since spreading the request here took a tenth of the time of a run with several tiers.
    return this.caller.living?.call({ key, session, priority, timeout, work, exchange, context, replyTo }, this.end);
  }

  /** A field, so that an egress that wraps this one can copy it. */
  readonly inspect = (flight: unknown): CallFailure | undefined => this.caller.living?.inspect(flight as CallHandle);
}

const endWithReason: PoolCallEnd = (outcome, attempts, lost, _calledAt, _session, _tag, failure, replyTo) =>
  replyTo?.(outcome === 'ok', failure, outcome === 'ok' ? undefined : endOf(outcome, lost), attempts);

const endWithoutReason: PoolCallEnd = (outcome, _attempts, _lost, _calledAt, _session, _tag, failure, replyTo) =>
  replyTo?.(outcome === 'ok', failure, undefined);

const endOf = (reason: PoolOutcome, lost: boolean): FailedCallEnd => ({
  reason,
  isUnknown: lost || reason === 'timeout' || reason === 'disconnected',
});
