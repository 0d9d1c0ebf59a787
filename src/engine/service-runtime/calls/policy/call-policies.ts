/**
 * Gives a call its whole policy, whatever the kind of its target. A kind's client library implements what it `handles`, and the other
 * parts run in a process beside it, in this order:
 *
 *     retries → circuit breaker → hedging → connection → the target's rate limit → the client library
 *
 * A call that needs none of them gets the client library itself, and pays nothing.
 */

import { TokenBucket } from '../../../../algorithms/admission/rate-limiter.ts';
import { createHedger } from '../../../../algorithms/hedging/create-hedger.ts';
import { isRetried } from '../../../../algorithms/retry/next-attempt.ts';
import { getOrCreate } from '../../../../core/get-or-create.ts';
import { randomStream } from '../../../../core/random/random-stream.ts';
import type { CallFailure, Symptom } from '../../../kernel/observations/call-failure.ts';
import { policyMetersOf } from '../../../measure/policy-metrics.ts';
import type { CallerSite, Egress } from '../../egress.ts';
import type { BaseSpec } from '../../service.ts';
import type { InstallContext } from '../../service-kind.ts';
import { type BreakerState, breaking, createBreakerState } from './breaking.ts';
import { ConnectionPool, type ServiceConnections } from './connection-pool.ts';
import { hedging } from './hedging.ts';
import { ConnectionMeter, LimitUse } from './limit-use.ts';
import { type InspectCall, type PolicyHost, refuse, type SendCall } from './policy-layer.ts';
import { CONDITION_OF_SYMPTOM, retrying } from './retrying.ts';
import { TimerProcess } from './timer-process.ts';

type World = Pick<InstallContext, 'cluster' | 'kernel' | 'trace' | 'seed'>;

/** Called for each incarnation of the caller. */
type Layer = (send: SendCall, host: PolicyHost) => SendCall;

/** What the calls of one server share, by their target and settings. */
interface ServerState {
  readonly breakers: Map<string, BreakerState>;
  readonly pools: Map<string, ConnectionPool>;
}

/** The process of a call is named `<server>→<target>`. */
const serverOf = ({ name }: CallerSite): string => name.split('→')[0];

/** One for each simulation. */
export class CallPolicies {
  /** By target, for those whose calls have a limit or a circuit breaker. */
  readonly limitUse = new Map<string, LimitUse>();
  private readonly buckets = new Map<string, TokenBucket>();
  private readonly connections = new Map<string, ServiceConnections>();
  private readonly servers = new Map<string, ServerState>();

  apply(egress: Egress, caller: CallerSite, target: BaseSpec, world: World): Egress {
    if (egress.withPolicy) return egress.withPolicy((lookups) => this.apply(lookups, caller, target, world));
    const layers = this.layersOf(egress, caller, target, world);
    if (layers.length === 0) return egress;
    const { cluster, kernel } = world;
    const { name, service, node } = caller;
    const direct: SendCall = (request, done) => {
      const since = kernel.now;
      const handle = egress.call(request, done);
      return () => egress.inspect?.(handle) ?? { ...evidence('no-answer', since), timedOut: true };
    };
    const evidence: PolicyHost['evidence'] = (symptom, since, suspect) => ({
      service: target.name,
      symptom,
      caller: node,
      since,
      until: kernel.now,
      suspect,
    });
    let send: SendCall | undefined;
    const process = cluster.addProcess({
      name: `${name}/policy`,
      service,
      node,
      transport: 'datagram',
      create(environment) {
        const host = { timers: new TimerProcess(environment), simulatedClock: kernel, evidence };
        send = layers.reduce((next, layer) => layer(next, host), direct);
        return host.timers;
      },
      ended: () => {
        send = undefined;
        for (const pool of this.servers.get(serverOf(caller))?.pools.values() ?? []) pool.close();
        this.servers.delete(serverOf(caller));
      },
    });
    return {
      process: egress.process,
      helpers: [...(egress.helpers ?? []), process],
      call: (request, done) => send?.(request, done),
      inspect: (handle) => (handle as InspectCall | undefined)?.(),
    };
  }

  /** From the client library outwards. */
  private layersOf(egress: Egress, caller: CallerSite, target: BaseSpec, world: World): Layer[] {
    const { handles = [], opensConnections = false } = egress;
    const { kernel, trace, seed } = world;
    const { call, name, node } = caller;
    const { hedge, connections, circuitBreaker = target.limits?.circuitBreaker } = call;
    const { rate, maxConnections } = target.limits ?? {};
    const keyOf = (settings: object | undefined): string => `${target.name} ${JSON.stringify(settings)}`;
    const shared = (): ServerState =>
      getOrCreate(this.servers, serverOf(caller), () => ({ breakers: new Map(), pools: new Map() }));
    const useOf = (): LimitUse => getOrCreate(this.limitUse, target.name, () => new LimitUse());
    const recorder = policyMetersOf(kernel).recorderOf(caller.service);
    const layers: Layer[] = [];
    const refusals: Symptom[] = [];
    if (rate !== undefined && !handles.includes('rateLimit')) {
      refusals.push('rate-limit');
      const bucket = getOrCreate(this.buckets, target.name, () => new TokenBucket(rate));
      const use = useOf();
      layers.push((send, host) => (request, done) => {
        use.calls++;
        return bucket.take(kernel.now) ? send(request, done) : refuse(host, 'rate-limit', done);
      });
    }
    if (connections !== undefined || maxConnections !== undefined) {
      refusals.push('no-connection', 'connection-limit');
      const all = getOrCreate(this.connections, target.name, () => ({ max: maxConnections ?? Infinity, open: 0 }));
      const use = useOf();
      const poolKey = `${serverOf(caller)} ${keyOf(connections)}`;
      const heldUnder = (key: string, max = Infinity, owner?: ConnectionMeter['caller']): ConnectionMeter[] =>
        max < Infinity ? [getOrCreate(use.connections, key, () => new ConnectionMeter(kernel, max, owner))] : [];
      const held = [
        ...heldUnder('all', maxConnections),
        ...heldUnder(poolKey, connections?.max, { service: caller.service, node, pool: keyOf(connections) }),
      ];
      layers.push((send, host) => use.occupying(send, host, 'all', maxConnections, 'connections'));
      layers.push((send, host) => use.occupying(send, host, poolKey, connections?.max, 'connections', node));
      layers.push((send, host) => {
        const pool = getOrCreate(shared().pools, keyOf(connections), () => new ConnectionPool(connections, all, held));
        const library = { send, host, opensConnections };
        return (request, done) => pool.call(library, request, done);
      });
    }
    if (hedge !== undefined && !handles.includes('hedge')) {
      const random = randomStream(seed, `hedge/${name}`);
      layers.push((send, host) =>
        hedging(send, host, createHedger(hedge, { now: () => host.timers.now(), random, recorder })),
      );
    }
    if (circuitBreaker !== undefined) {
      const use = useOf();
      const key = `${serverOf(caller)} ${keyOf(circuitBreaker)}`;
      layers.push((send, host) => use.occupying(send, host, key, circuitBreaker.maxInFlight, 'calls', node));
      layers.push((send, host) => {
        const state = getOrCreate(shared().breakers, keyOf(circuitBreaker), () => createBreakerState(circuitBreaker));
        return breaking(send, host, state, (event) =>
          trace.publish({ kind: 'routing', time: kernel.now, service: target.name, node, event, server: undefined }),
        );
      });
    }
    // A client library that makes its own retries never sees the refusals of the layers above it.
    const isRefused = (failure: CallFailure | undefined): boolean =>
      failure?.service === target.name && refusals.includes(failure.symptom);
    const onlyIf = handles.includes('retry') ? isRefused : undefined;
    const mayRetry = refusals.some((symptom) => isRetried(call.retry, CONDITION_OF_SYMPTOM[symptom]!));
    const hasRetries = call.retry.attempts > 1;
    if (onlyIf === undefined ? hasRetries || call.retry.limitLast : hasRetries && mayRetry) {
      const random = randomStream(seed, `retry/${name}${onlyIf ? '/policy' : ''}`);
      layers.push((send, host) => retrying(send, host, call, random, recorder, onlyIf));
    }
    return layers;
  }
}
