/** Enforces `verify.maxEvents`, so that a run with a storm of messages or timers ends and reports it. */
import { type Micros, toSeconds } from '../core/time.ts';
import type { Violation } from '../engine/measure/result.ts';
import type { Simulation } from './build-simulation.ts';

/** The property that a run violates when it exceeds its event limit. */
export const MESSAGE_STORM = 'message-storm';

export const stormViolation = (seed: number, time: Micros, limit: number): Violation => ({
  property: MESSAGE_STORM,
  seed,
  atSeconds: toSeconds(time),
  detail: `more than ${limit} events by ${toSeconds(time)} s: a storm of messages or timers`,
});

export interface EventLimit {
  /** Like `Kernel.run`, but rounds `until` up to a whole microsecond. Returns false if it has paused after `atMost` events. */
  run(until: Micros, atMost?: number): boolean;
  /** For callers that run the kernel themselves. Returns whether the limit was exceeded just now. */
  check(): boolean;
  readonly violations: readonly Violation[];
}

/** At the limit, all faults end and all machines crash. Nothing else stops a storm, and the run needs to reach its end. */
export function limitEvents({ scenario, seed, kernel, cluster, faults }: Simulation): EventLimit {
  let limit = scenario.verify.maxEvents ?? Number.POSITIVE_INFINITY;
  const violations: Violation[] = [];
  const check = (): boolean => {
    if (kernel.events <= limit) return false;
    const violation = stormViolation(seed, kernel.now, limit);
    violations.push({ ...violation, detail: `${violation.detail}\nAll machines were crashed to end it.` });
    limit = Number.POSITIVE_INFINITY;
    faults.stop();
    for (const { id } of scenario.topology.nodes) if (cluster.isUp(id)) cluster.crash(id);
    return true;
  };
  return {
    violations,
    check,
    run(until, atMost = Number.POSITIVE_INFINITY) {
      const end = Math.ceil(until);
      const made = kernel.run(end, Math.min(atMost, Math.max(0, limit + 1 - kernel.events)));
      if (!check()) return made < atMost;
      kernel.run(end);
      return true;
    },
  };
}
