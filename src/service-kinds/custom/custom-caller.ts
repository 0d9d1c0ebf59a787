/** The client library of a plug-in's kind. It makes one attempt; `engine/service-runtime/calls/policy/` adds retries and the rest of the policy.
 * Within an attempt, a request that a node of a system refuses goes on to the others. */

import type { Environment, Process, TimerId } from '../../algorithms/environment.ts';
import { firstId } from '../../algorithms/incarnation.ts';
import type { Micros } from '../../core/time.ts';
import { SECOND } from '../../core/time.ts';
import { areConnected } from '../../engine/cluster/cluster.ts';
import type { CallFailure, Symptom } from '../../engine/kernel/observations/call-failure.ts';
import { connectionPlanOf } from '../../engine/service-runtime/calls/connection-plan.ts';
import type { CallsFailure } from '../../engine/service-runtime/calls/downstream-calls.ts';
import { TimerProcess } from '../../engine/service-runtime/calls/policy/timer-process.ts';
import type { CallerSite, Egress, EgressDone } from '../../engine/service-runtime/egress.ts';
import type { InstallContext } from '../../engine/service-runtime/service-kind.ts';
import { type CustomCall, type CustomReply, type CustomServers, MESSAGE_BYTES, SYMPTOMS } from './custom-messages.ts';
import type { CustomSpec, ServiceKindDefinition } from './definition.ts';
import { LeaderSearch } from './leader-search.ts';

/** How long a caller passes over a server that did not answer: `fail_timeout` of nginx. */
export const AVOID_TIME = 10 * SECOND;

interface Attempt {
  message: CustomCall;
  server: number;
  /** The servers that have refused it in the current pass. Undefined before the first refusal. */
  refusers?: Set<number>;
  /** The timer of the pause between two passes. */
  backoff?: TimerId;
  readonly since: Micros;
  timer: TimerId;
  readonly done: EgressDone;
}

/** `servers` is filled by the time that processes start. */
export function connectCustom(
  { name: target, nodes }: CustomSpec,
  route: ServiceKindDefinition['route'],
  { name, service, node, index, call }: CallerSite,
  { cluster, kernel }: InstallContext,
  servers: () => CustomServers,
): Egress {
  const evidence = ({ server, since }: Attempt, symptom: Symptom): CallFailure => ({
    service: target,
    symptom,
    caller: node,
    node: nodes[server],
    since,
    until: kernel.now,
  });
  /** The failure is that of a downstream service if the request failed there, or spent most of its time there. */
  const explain = (attempt: Attempt, { downstream, delay }: CallsFailure): CallFailure =>
    delay === undefined
      ? (downstream ?? evidence(attempt, SYMPTOMS.dependency))
      : { ...evidence(attempt, 'no-answer'), timedOut: true, suspect: downstream };
  /** No node has taken the request. The health of the service and its faults have to explain that. */
  const noLeader = (attempt: Attempt): CallFailure => ({
    ...evidence(attempt, 'no-answer'),
    node: undefined,
    reason: 'not-leader',
  });
  const silence = (attempt: Attempt): CallFailure => {
    if (attempt.backoff !== undefined) return noLeader(attempt);
    const to = nodes[attempt.server];
    const held = servers().inspect(attempt.message);
    if (!cluster.isRunning(to) || held === 'lost') return evidence(attempt, 'instance-down');
    if (!areConnected(cluster, node, to)) return evidence(attempt, 'cut-off');
    return held === undefined ? evidence(attempt, 'no-answer') : explain(attempt, held);
  };
  let send: Egress['call'] | undefined;

  function create(environment: Environment): Process {
    const timers = new TimerProcess(environment);
    const attempts = new Map<number, Attempt>();
    const avoidUntil = nodes.map(() => Number.NEGATIVE_INFINITY);
    let nextId = firstId(environment);
    const search = new LeaderSearch(nodes.length);
    let turn = index;
    const choose = (key: number): number => {
      const first = route?.(key, nodes.length) ?? turn % nodes.length;
      if (nodes[first] === undefined)
        throw new RangeError(`the route of ${target} gives ${first}, which is no index of a server`);
      const order = nodes.map((_, i) => (first + i) % nodes.length);
      const server = order.find((each) => avoidUntil[each] <= timers.now()) ?? first;
      turn = server + 1;
      return server;
    };
    const avoid = ({ server }: Attempt, waited: Micros): void => {
      avoidUntil[server] = timers.now() + AVOID_TIME;
      search.lost(server, timers.now() + waited);
    };
    /** With `lateAnswers`, the next attempt starts while this one is still open, and has to go elsewhere. */
    const watch = (id: number, timeout: Micros): TimerId => {
      const { retry, attemptTimeout } = call;
      if (!retry.lateAnswers || timeout <= attemptTimeout) return timers.after(timeout, () => giveUp(id, 'timeout'));
      return timers.after(attemptTimeout, () => {
        const attempt = attempts.get(id) as Attempt;
        if (attempt.backoff === undefined) avoid(attempt, attemptTimeout);
        attempt.timer = timers.after(timeout - attemptTimeout, () => giveUp(id, 'timeout'));
      });
    };
    const giveUp = (id: number, reason: string): void => {
      const attempt = attempts.get(id) as Attempt;
      attempts.delete(id);
      if (attempt.backoff !== undefined) {
        timers.cancel(attempt.backoff);
        attempt.done(false, { ...noLeader(attempt), timedOut: true }, { reason, isUnknown: false });
        return;
      }
      avoid(attempt, attempt.message.request.timeout);
      const failure = reason === 'timeout' ? { timedOut: true, ...silence(attempt) } : silence(attempt);
      attempt.done(false, failure, { reason, isUnknown: true });
    };
    /** Returns whether the attempt goes on at another server. */
    const redirects = (attempt: Attempt, { redirect }: NonNullable<CustomReply['refusal']>): boolean => {
      const named = servers().addresses.indexOf(redirect ?? -1);
      attempt.refusers ??= new Set();
      const next = search.refused(attempt.server, named < 0 ? undefined : named, attempt.refusers, timers.now());
      if (next === undefined) return false;
      const resend = (): void => {
        attempt.backoff = undefined;
        attempt.server = next.server;
        attempt.message = { ...attempt.message, repeats: attempt.message.repeats ?? attempt.message };
        environment.send(servers().addresses[next.server], attempt.message, MESSAGE_BYTES);
      };
      if (next.delay === 0) resend();
      else attempt.backoff = timers.after(next.delay, resend);
      return true;
    };
    send = (request, done) => {
      const id = nextId++;
      const server = search.leader ?? choose(request.key >>> 0);
      const timer = watch(id, request.timeout);
      const message: CustomCall = { kind: 'service-call', id, request };
      const attempt = { message, server, since: kernel.now, timer, done };
      attempts.set(id, attempt);
      environment.send(servers().addresses[server], message, MESSAGE_BYTES);
      return attempt;
    };
    return {
      start() {},
      synced() {},
      storageFailed() {},
      timeout: (timer) => timers.timeout(timer),
      receive(_, message) {
        const { id, ok, reason = 'error', failure, refusal } = message as CustomReply;
        const attempt = attempts.get(id);
        if (attempt === undefined || (refusal !== undefined && redirects(attempt, refusal))) return;
        if (ok) search.succeeded(attempt.server, attempt.refusers !== undefined);
        attempts.delete(id);
        timers.cancel(attempt.timer);
        avoidUntil[attempt.server] = Number.NEGATIVE_INFINITY;
        if (ok) attempt.done(true);
        else
          attempt.done(false, failure ? explain(attempt, failure) : evidence(attempt, SYMPTOMS[reason]), {
            reason,
            isUnknown: false,
          });
      },
      disconnected(peer) {
        for (const [id, { server, timer, backoff }] of [...attempts]) {
          if (servers().addresses[server] !== peer || backoff !== undefined) continue;
          timers.cancel(timer);
          giveUp(id, 'reset');
        }
      },
    };
  }

  const ended = (): void => {
    send = undefined;
  };
  return {
    process: cluster.addProcess({
      name,
      service,
      node,
      transport: 'stream',
      connections: connectionPlanOf(call, cluster.topology),
      create,
      ended,
    }),
    call: (request, done) => send?.(request, done),
    inspect: (attempt) => (attempt === undefined ? undefined : silence(attempt as Attempt)),
  };
}
