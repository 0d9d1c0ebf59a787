/** The client library of a plug-in's kind. It makes one attempt; `services/calls/policy/` adds retries and the rest of the policy. */

import type { Environment, Message, Process, ProcessId, TimerId } from '../../algorithms/environment.ts';
import { firstId } from '../../algorithms/incarnation.ts';
import { areConnected } from '../../cluster/cluster.ts';
import type { Micros } from '../../core/time.ts';
import { SECOND } from '../../core/time.ts';
import type { CallFailure, Symptom } from '../../kernel/call-failure.ts';
import { TimerProcess } from '../../services/calls/policy/timer-process.ts';
import type { CallerSite, Egress, EgressCall, EgressDone } from '../../services/egress.ts';
import type { InstallContext } from '../../services/service-kind.ts';
import type { CustomSpec, RefusalReason, ServiceKindDefinition } from './definition.ts';

/** How long a caller passes over a server that did not answer: `fail_timeout` of nginx. */
const AVOID_TIME = 10 * SECOND;
export const MESSAGE_BYTES = 200;

export interface CustomCall extends Message {
  readonly kind: 'service-call';
  readonly id: number;
  readonly request: EgressCall;
}

export interface CustomReply extends Message {
  readonly kind: 'service-reply';
  readonly id: number;
  readonly ok: boolean;
  readonly reason?: RefusalReason;
  /** The evidence of a failed call to another service. */
  readonly downstream?: CallFailure;
}

interface Attempt {
  readonly server: number;
  readonly since: Micros;
  readonly timer: TimerId;
  readonly done: EgressDone;
}

export const SYMPTOMS: Readonly<Record<RefusalReason, Symptom>> = {
  error: 'error',
  overload: 'slots',
  'rate-limit': 'rate-limit',
};

/** `servers` is filled by the time that processes start. */
export function connectCustom(
  { name: target, nodes }: CustomSpec,
  route: ServiceKindDefinition['route'],
  { name, service, node, index }: CallerSite,
  { cluster, kernel }: InstallContext,
  servers: () => readonly ProcessId[],
): Egress {
  const evidence = ({ server, since }: Attempt, symptom: Symptom): CallFailure => ({
    service: target,
    symptom,
    caller: node,
    node: nodes[server],
    since,
    until: kernel.now,
  });
  const silence = (attempt: Attempt): CallFailure => {
    const to = nodes[attempt.server];
    if (!cluster.isRunning(to)) return evidence(attempt, 'instance-down');
    return evidence(attempt, areConnected(cluster, node, to) ? 'no-answer' : 'cut-off');
  };
  let send: Egress['call'] | undefined;

  function create(environment: Environment): Process {
    const timers = new TimerProcess(environment);
    const attempts = new Map<number, Attempt>();
    const avoidUntil = nodes.map(() => Number.NEGATIVE_INFINITY);
    let [nextId, turn] = [firstId(environment), index];
    const choose = (key: number): number => {
      const first = route?.(key, nodes.length) ?? turn % nodes.length;
      if (nodes[first] === undefined)
        throw new RangeError(`the route of ${target} gives ${first}, which is no index of a server`);
      const order = nodes.map((_, i) => (first + i) % nodes.length);
      const server = order.find((each) => avoidUntil[each] <= timers.now()) ?? first;
      turn = server + 1;
      return server;
    };
    const giveUp = (id: number, reason: string): void => {
      const attempt = attempts.get(id) as Attempt;
      attempts.delete(id);
      avoidUntil[attempt.server] = timers.now() + AVOID_TIME;
      attempt.done(false, { ...silence(attempt), timedOut: reason === 'timeout' }, { reason, isUnknown: true });
    };
    send = (request, done) => {
      const [id, server] = [nextId++, choose(request.key >>> 0)];
      const timer = timers.after(request.timeout, () => giveUp(id, 'timeout'));
      const attempt = { server, since: kernel.now, timer, done };
      attempts.set(id, attempt);
      const message: CustomCall = { kind: 'service-call', id, request };
      environment.send(servers()[server], message, MESSAGE_BYTES);
      return attempt;
    };
    return {
      start() {},
      synced() {},
      storageFailed() {},
      timeout: (timer) => timers.timeout(timer),
      receive(_, message) {
        const { id, ok, reason = 'error', downstream } = message as CustomReply;
        const attempt = attempts.get(id);
        if (attempt === undefined) return;
        attempts.delete(id);
        timers.cancel(attempt.timer);
        avoidUntil[attempt.server] = Number.NEGATIVE_INFINITY;
        if (ok) attempt.done(true);
        else attempt.done(false, downstream ?? evidence(attempt, SYMPTOMS[reason]), { reason, isUnknown: false });
      },
      disconnected(peer) {
        for (const [id, { server, timer }] of [...attempts]) {
          if (servers()[server] !== peer) continue;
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
    process: cluster.addProcess({ name, service, node, transport: 'stream', create, ended }),
    call: (request, done) => send?.(request, done),
    inspect: (attempt) => (attempt === undefined ? undefined : silence(attempt as Attempt)),
  };
}
