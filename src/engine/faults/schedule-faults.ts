/**
 * Schedules the faults of a scenario in simulated time.
 *
 * - Each fault, and each member of an `each …` target, draws its times from the stream `faults/<fault>/<member>`.
 *   Random targets, the kind's own choices and bursts use streams below that name, so faults do not affect each other's
 *   draws.
 * - Explicit times (`at`, `from`, `to`) are absolute simulated times. Random schedules count from `start`, or from
 *   `from` if that is later. Nothing is injected at or after `end`; faults that are active then stay active.
 * - An injection is missed if its target selects no node (for example, there is no leader), or if the fault has no end
 *   and still affects the same machines. Misses are counted, but not towards `limit`, and the schedule continues.
 * - A burst is drawn once per neighbour at each injection (share, delay, length). Neighbours do not start bursts and do
 *   not count towards `limit`.
 * - With `repairConcurrency`, every injection of the fault takes one repairer, also that of a rack or of a neighbour in a burst.
 * - With `mtbf`, healing by name ends the downtime but does not move the next failure.
 */
import type { Micros } from '../../core/time.ts';
import type { FaultSpec } from './fault.ts';
import { createFaultTimers } from './fault-timers.ts';
import { installFault } from './install-fault.ts';
import { createOccurrences, type Occurrences, type PlannedInjection } from './occurrences.ts';
import { read } from './parameter-values.ts';
import { prepareFault } from './prepare-fault.ts';
import { faultKinds } from './registry.ts';
import { createStreams } from './streams.ts';
import { targetVocabularyOf } from './target-vocabulary.ts';
import type { FaultWorld } from './world.ts';

export interface FaultEngine extends Omit<Occurrences, 'inject'> {
  /** Ends all active faults and prevents further injections. Used to check liveness after healing. */
  stop(): void;
  /**
   * The number of injections that were missed because the target selected no node or was already affected by the fault.
   */
  missed(): number;
}

const checkNames = (faults: readonly FaultSpec[]): void => {
  const names = new Set<string>();
  for (const { name } of faults) {
    if (names.has(name)) throw new RangeError(`two faults are called ${name}`);
    names.add(name);
  }
  for (const { name, kind, parameters } of faults) {
    const subject = faultKinds.get(kind)?.subject;
    if (subject === undefined) continue;
    const healed = read.text(parameters, subject);
    if (healed !== 'all' && !names.has(healed)) throw new RangeError(`fault ${name}: no fault is called ${healed}`);
  }
};

/** RangeError on a record that a validated scenario cannot contain. */
export function scheduleFaults(
  world: FaultWorld,
  faults: readonly FaultSpec[],
  start: Micros,
  end: Micros,
): FaultEngine {
  checkNames(faults);
  const { kernel, cluster, services, seed } = world;
  const { topology } = cluster;
  const timers = createFaultTimers(kernel);
  const occurrences = createOccurrences(world, timers);
  let stopped = false;
  let missed = 0;

  const parts = {
    kernel,
    topology,
    stream: createStreams(seed),
    start,
    end,
    at: (time: Micros, owner: number, action: () => void): void => {
      timers.at(time, owner, () => {
        if (!stopped) action();
      });
    },
    inject: (attempt: PlannedInjection) => {
      const injected = occurrences.inject(attempt);
      if (injected === undefined) missed++;
      return injected;
    },
  };
  const surroundings = { topology, services };
  const vocabulary = targetVocabularyOf(surroundings);
  faults
    .map((spec) => prepareFault(spec, surroundings, vocabulary))
    .forEach((fault, index) => {
      installFault(fault, index, parts);
    });

  return {
    ...occurrences,
    stop() {
      stopped = true;
      occurrences.heal();
    },
    missed: () => missed,
  };
}
