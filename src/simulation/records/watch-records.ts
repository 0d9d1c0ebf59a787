/** Turns the observations of a run into rows. Like every observer, it changes nothing in the run. */

import { toSeconds } from '../../core/time.ts';
import type { Kernel } from '../../engine/kernel/kernel.ts';
import type { OperationObservation } from '../../engine/kernel/observation.ts';
import { isAnsweredOutcome } from '../../engine/kernel/observations/is-answered.ts';
import { isMeasured, UNANSWERED } from '../../engine/measure/measured-requests.ts';
import { watchRecordedValues } from '../../engine/measure/recorded-values.ts';
import type { Failover } from '../../engine/measure/result.ts';
import type { Simulation } from '../build-simulation.ts';
import { simulatedKinds } from '../simulated-kind.ts';
import type { RequestRow, RowTakers } from './tables.ts';

export interface RecordWatch {
  /** Hands on those of the failovers so far that are new. */
  addFailovers(failovers: readonly Failover[]): void;
  /** Hands on what has not ended. To be called once, at the end of the run. */
  finish(): void;
}

/** Call this before the boot, in which an algorithm may record a value already. */
export function watchValues(kernel: Kernel, { values }: RowTakers): void {
  if (values === undefined) return;
  watchRecordedValues(kernel, (owner, metric, value) => values({ time: toSeconds(kernel.now), owner, metric, value }));
}

export function watchRecords(simulation: Simulation, takers: RowTakers): RecordWatch {
  const { requests, scaling, failovers } = takers;
  if (scaling !== undefined) watchScaling(simulation, scaling);
  const finishers = [
    requests && watchRequests(simulation, requests),
    ...simulatedKinds().map((kind) => kind.watchRecords?.(simulation, takers)),
  ];
  const handedOn = new Set<string>();
  return {
    addFailovers(all) {
      for (const { startSeconds: start, seconds, service, cause, splitVotes, censored = false } of all) {
        const id = `${start} ${service}`;
        if (!handedOn.has(id)) failovers?.({ start, seconds, service, cause, splitVotes, censored });
        handedOn.add(id);
      }
    },
    finish() {
      for (const finish of finishers) finish?.();
    },
  };
}

function watchScaling(simulation: Simulation, take: NonNullable<RowTakers['scaling']>): void {
  simulation.trace.subscribe('scaling', ({ time, service, from, to, request, reason }) => {
    if (isMeasured(simulation, time)) take({ time: toSeconds(time), service, from, to, cores: request, reason });
  });
}

/** A prime, so that the ids of all clients spread over the slots. */
const SLOTS = 1021;

/** Most requests end before their slot is needed again. A Map for all of them took a tenth of a run's time (`npm run bench -- records`). */
class InFlightRequests {
  private readonly recent = new Array<OperationObservation | undefined>(SLOTS).fill(undefined);
  private readonly older = new Map<number, OperationObservation>();

  add(invocation: OperationObservation): void {
    const slot = invocation.id % SLOTS;
    const earlier = this.recent[slot];
    if (earlier !== undefined) this.older.set(earlier.id, earlier);
    this.recent[slot] = invocation;
  }

  delete(id: number): void {
    const slot = id % SLOTS;
    if (this.recent[slot]?.id === id) this.recent[slot] = undefined;
    else this.older.delete(id);
  }

  inOrder(): OperationObservation[] {
    return [...this.older.values(), ...this.recent.flatMap((each) => each ?? [])].sort((a, b) => a.time - b.time);
  }
}

/** Returns the function that hands on the requests in flight. */
function watchRequests(simulation: Simulation, take: (row: RequestRow) => void): () => void {
  const { trace, cluster, scenario } = simulation;
  const inFlight = new InFlightRequests();

  /** A request that ends at once was refused by its own client, while that handled the reply to another one. */
  const serverOf = ({ time, invokedAt, server }: OperationObservation): string | undefined => {
    const sender = time > invokedAt ? cluster.currentSender() : undefined;
    const node = server ?? (sender === undefined ? undefined : cluster.nodeOf(sender));
    return node === undefined ? undefined : scenario.topology.nodes[node].name;
  };

  const rowOf = (operation: OperationObservation): RequestRow => {
    const { type, time, invokedAt, work } = operation;
    const hasEnded = type !== 'invoke';
    const isAnswered = isAnsweredOutcome(operation);
    return {
      start: toSeconds(invokedAt),
      seconds: hasEnded ? toSeconds(time - invokedAt) : undefined,
      client: operation.client,
      operation: operation.f,
      outcome: isAnswered ? 'ok' : type === 'fail' ? 'failed' : 'unknown',
      reason: hasEnded ? operation.reason : UNANSWERED,
      server: hasEnded ? serverOf(operation) : undefined,
      attempts: hasEnded && !operation.hidesAttempts ? operation.attempts : undefined,
      work: work === undefined ? undefined : toSeconds(work),
      key: operation.key,
      user: operation.user,
      zone: operation.zone,
      probe: operation.probe,
    };
  };

  trace.subscribe('operation', (operation) => {
    if (!isMeasured(simulation, operation.invokedAt)) return;
    if (operation.type === 'invoke') inFlight.add(operation);
    else {
      inFlight.delete(operation.id);
      take(rowOf(operation));
    }
  });
  return () => {
    for (const operation of inFlight.inOrder()) take(rowOf(operation));
  };
}
