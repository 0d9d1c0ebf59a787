/**
 * The part of a control plane that learns of deaths, after Kubernetes' node lifecycle controller (pkg/controller/nodelifecycle,
 * `monitorNodeHealth`). Machines report to it. Whoever is silent for longer than `grace` is *silent*, and *gone* some time later
 * (`evictions.ts`). Where nobody is heard, it is the controller that is cut off: it suspects nobody, and whoever was silent stays
 * where it is.
 *
 * Unlike in Kubernetes that holds for service discovery as well. A single machine can therefore not be found dead: nobody else
 * tells that the controller still hears.
 *
 * Looks are made exactly every `look`, and cost CPU: a slow controller is late, and wrong about nobody.
 */
import type { Environment, Message, Process, ProcessId } from '../../algorithms/environment.ts';
import type { Micros } from '../../core/time.ts';
import { createEvictions, EVICT, type EvictionParts, type MachineStatus } from './evictions.ts';

/** What is decided outlives the controller. */
export interface NodeControllerParts extends EvictionParts {
  /** One on each machine; machines are numbered by them. */
  readonly agents: readonly ProcessId[];
  decide(machine: number, status: MachineStatus): void;
  /** Puts so much work on its CPU; `computed` tells when it is done. */
  compute(work: Micros): void;
}

const LOOK = 0;
/** Heartbeats: one that is later than this is missing. */
const OVERDUE = 1.2;
/** Of a core, for each machine that is looked at: own, the order of a read from a cache and a comparison. */
const WORK_PER_MACHINE: Micros = 10;

export function createNodeController(environment: Environment<Message, unknown>, parts: NodeControllerParts): Process {
  const { rules, agents, status, decide } = parts;
  const machineOf = new Map(agents.map((agent, machine) => [agent, machine]));
  const evictions = createEvictions(environment, parts);
  const overdue = OVERDUE * rules.heartbeat;
  /** Without any news for so long it is cut off: with more, some would be taken for silent before they can report again. */
  const cutOffAfter = Math.max(overdue, rules.grace - 2 * overdue - rules.look);
  /** By machine: its last heartbeat, whether a look has noticed that, and what its silence is counted from. */
  const heardAt = new Float64Array(agents.length);
  const noticed = new Uint8Array(agents.length);
  const seen = new Float64Array(agents.length);
  let lastNews: Micros = 0;
  /** When the look under way was due; undefined for none. */
  let looking: Micros | undefined;

  /** Nobody could be heard until now: all have their full time from here on. */
  function beginAnew(now: Micros): void {
    seen.fill(now);
    noticed.fill(1);
    lastNews = now;
  }

  function hear(machine: number, now: Micros): void {
    if (now - lastNews > cutOffAfter) beginAnew(now);
    lastNews = now;
    heardAt[machine] = now;
    noticed[machine] = 0;
    if (rules.silentSince === 'heartbeat') seen[machine] = now;
    if (status(machine) === 'well') return;
    evictions.spare(machine);
    decide(machine, 'well');
  }

  /** `now`: when it was due, however long it took. */
  function look(now: Micros): void {
    for (let machine = 0; machine < agents.length; machine++) {
      // A look that has taken long has heard what came in the meantime.
      if (noticed[machine] === 0 && rules.silentSince === 'look') seen[machine] = Math.max(now, heardAt[machine]);
      noticed[machine] = 1;
    }
    if (now - lastNews > cutOffAfter) {
      evictions.spareAll();
      return;
    }
    for (let machine = 0; machine < agents.length; machine++) {
      // Somebody else was heard when it should have been.
      const missed = lastNews > seen[machine] + overdue;
      if (!missed || now - seen[machine] <= rules.grace || status(machine) !== 'well') continue;
      evictions.fellSilent(machine);
      decide(machine, 'silent');
    }
    evictions.advance(now);
  }

  return {
    start() {
      const now = environment.now();
      beginAnew(now);
      evictions.start(now);
      environment.setTimer(LOOK, rules.look);
    },
    receive(from) {
      const machine = machineOf.get(from);
      if (machine !== undefined) hear(machine, environment.now());
    },
    timeout(timer) {
      if (timer !== LOOK) {
        if (status(timer - EVICT) === 'silent') decide(timer - EVICT, 'gone');
        return;
      }
      environment.setTimer(LOOK, rules.look);
      if (looking !== undefined) return;
      looking = environment.now();
      parts.compute(WORK_PER_MACHINE * agents.length);
    },
    computed() {
      const due = looking ?? environment.now();
      looking = undefined;
      look(due);
    },
    synced() {},
    storageFailed() {},
  };
}
