/**
 * The executor on each machine of a batch cluster. It starts tasks on its cores when the manager says so, and reports
 * their end. If it loses its manager, it drops all tasks and registers again. So a task that the manager does not know
 * of runs only until the broken connection is noticed.
 *
 * With a control plane that detects failed machines, it keeps running instead, as a kubelet does. It repeatedly reports
 * its running and finished tasks until the manager has acknowledged them.
 */
import type { Environment, Message, Process, ProcessId } from '../../algorithms/environment.ts';
import { firstId } from '../../algorithms/incarnation.ts';
import { SECOND } from '../../core/time.ts';
import type { Cluster } from '../../engine/cluster/cluster.ts';
import type { NodeId } from '../../engine/kernel/observation.ts';
import { BATCH_MESSAGE_BYTES, type BatchMessage, type TaskAttempt, type TaskStopReason } from './batch-messages.ts';
import type { BatchObserver } from './batch-observer.ts';

/** Kubernetes: nodes renew their leases every 10 s (`nodeLeaseRenewIntervalFraction` of 40 s). */
const HEARTBEAT_INTERVAL = 10 * SECOND;
/** A choice: the least time between two registrations after broken connections. */
const RECONNECT_PAUSE = SECOND;
const HEARTBEAT = 0;
const RECONNECT = 1;

export interface ExecutorPlace {
  readonly node: NodeId;
  readonly manager: ProcessId;
  readonly cluster: Pick<Cluster, 'compute' | 'cancelCompute'>;
  readonly observer: BatchObserver;
  /** Whether a control plane detects failed machines. */
  readonly hasControlPlane?: boolean;
}

export function createExecutor(environment: Environment<Message, unknown>, place: ExecutorPlace): Process {
  const { node, manager, cluster, observer, hasControlPlane = false } = place;
  const { self } = environment;
  /** By attempt; with the number of cores that are not done. */
  const running = new Map<number, { readonly attempt: TaskAttempt; cores: number }>();
  /** Ends of which the manager may not have heard, by attempt. */
  const unheard = new Map<number, BatchMessage>();
  /** Identifies the current registration with the manager. */
  let life = firstId(environment);
  let reconnectsAt = Number.NEGATIVE_INFINITY;

  const tell = (message: BatchMessage): void => environment.send(manager, message, BATCH_MESSAGE_BYTES);

  function stop(id: number, reason: TaskStopReason): void {
    const entry = running.get(id);
    if (entry === undefined) return;
    running.delete(id);
    cluster.cancelCompute(self, id);
    observer.ended(entry.attempt, reason);
  }

  /** Starts a new incarnation. Messages for the previous one are void. */
  function startAnew(pause = 0): void {
    for (const id of [...running.keys()]) stop(id, 'failed');
    unheard.clear();
    life++;
    environment.cancelTimer(RECONNECT);
    if (pause > 0) environment.setTimer(RECONNECT, pause);
    else tell({ kind: 'batch/hello', life });
  }

  function startAttempt(attempt: TaskAttempt): void {
    const { id, cores, work } = attempt;
    if (running.has(id) || unheard.has(id)) return;
    running.set(id, { attempt, cores });
    observer.started(attempt, node);
    for (let core = 0; core < cores; core++) cluster.compute(self, work, id);
  }

  return {
    start() {
      startAnew();
      environment.setTimer(HEARTBEAT, Math.ceil(environment.random() * HEARTBEAT_INTERVAL));
    },
    receive(_from, received) {
      const message = received as BatchMessage;
      if (message.kind === 'batch/start' && message.life === life) startAttempt(message.attempt);
      else if (message.kind === 'batch/stop') stop(message.attempt, message.reason);
      else if (message.kind === 'batch/noted') unheard.delete(message.attempt);
      else if (message.kind === 'batch/reset') startAnew();
    },
    computed(id) {
      const entry = running.get(id);
      if (entry === undefined || --entry.cores > 0) return;
      running.delete(id);
      const { attempt } = entry;
      observer.ended(attempt, 'finished');
      const message: BatchMessage = { kind: 'batch/finished', attempt: id, job: attempt.job, task: attempt.task };
      if (hasControlPlane) unheard.set(id, message);
      tell(message);
    },
    disconnected() {
      if (hasControlPlane) return;
      const now = environment.now();
      if (now >= reconnectsAt) reconnectsAt = Math.max(now, reconnectsAt + RECONNECT_PAUSE);
      startAnew(reconnectsAt - now);
    },
    timeout(timer) {
      if (timer === RECONNECT) return tell({ kind: 'batch/hello', life });
      for (const message of unheard.values()) tell(message);
      const attempts = [...running.keys(), ...unheard.keys()];
      tell(hasControlPlane ? { kind: 'batch/heartbeat', has: { life, attempts } } : { kind: 'batch/heartbeat' });
      environment.setTimer(HEARTBEAT, HEARTBEAT_INTERVAL);
    },
    synced() {},
    storageFailed() {},
  };
}
