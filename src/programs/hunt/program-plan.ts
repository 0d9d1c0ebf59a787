/** One run of a hunt of a program, as plain data, and the scenario that it stands for. */
import { constantSpec, type DistributionSpec } from '../../core/distributions/distribution.ts';
import type { Range } from '../../core/parameters.ts';
import { MILLISECOND, type Micros, SECOND } from '../../core/time.ts';
import type { FaultSpec } from '../../faults/fault.ts';
import { withDefaults } from '../../faults/parameter-values.ts';
import { faultKinds } from '../../faults/registry.ts';
import type { PlannedFault } from '../../hunt/plan.ts';
import type { ProgramSpec } from '../../kinds/program/program-spec.ts';
import { mixOfScript } from '../../scenario/compile/compile-script.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { ScriptedOperation } from '../../workload/client.ts';
import { keysIn } from '../transactions.ts';

export interface ProgramSpace {
  /** On the nodes 0, 1, … */
  readonly service: ProgramSpec;
  /** How long a cluster takes from its boot to its first acknowledged write. Faults and timeouts are multiples of it. */
  readonly startup: Micros;
  /** Also inject lost fsyncs, bit rot and disk wipes. */
  readonly beyond: boolean;
}

export interface ProgramPlan {
  readonly seed: number;
  /** One way, uniform. */
  readonly latency: Range;
  readonly fsync: Range;
  /** Both ascending in time. */
  readonly faults: readonly PlannedFault[];
  readonly operations: readonly ScriptedOperation[];
  /** All faults end. The client then reads every key at every node, and writes, until the program answers again. */
  readonly healAt: Micros;
}

const FINAL_KEY = 'healed';
/** When the final operations start after the healing, in multiples of `startup`. */
const FINAL_ROUNDS = [0.5, 1.5, 3, 5, 8, 12];
/** Covers TCP's retransmission timeouts. */
const RECOVERY_MIN = 15 * SECOND;

/** The time within which a healed program must answer reads and writes. */
export const recoveryTime = ({ startup }: ProgramSpace): Micros => RECOVERY_MIN + 15 * startup;

/** The timeout of an operation. */
export const operationTimeout = ({ startup }: ProgramSpace): Micros => Math.max(SECOND, 2 * startup);

const bases = new Map<string, Scenario>();

/** The machines and the client, with the defaults of a scenario file, so that a printed plan is read back exactly. */
function baseOf({ service: { nodes, name } }: ProgramSpace): Scenario {
  const text = [
    `name: base\nduration: 1s\nwarmup: 0s\nruns: 1\ntopology: {nodes: ${nodes.length}}`,
    `services: {${JSON.stringify(name)}: {kind: replicated-store, consensus: raft}}`,
    `clients: {${name === 'client' ? 'caller' : 'client'}: {target: ${JSON.stringify(name)}, operations: []}}`,
  ].join('\n');
  const known = bases.get(text);
  if (known !== undefined) return known;
  const parsed = parseScenario({ name: 'base', text, sha256: '' });
  if (!parsed.ok) throw new RangeError(parsed.problems[0].message);
  bases.set(text, parsed.scenario);
  return parsed.scenario;
}

const between = ({ min, max }: Range): DistributionSpec =>
  min === max ? constantSpec(min) : { kind: 'uniform', min, max };

/** `end`: leaves out everything from then on. */
export function programScenario(space: ProgramSpace, plan: ProgramPlan, end = Number.POSITIVE_INFINITY): Scenario {
  const base = baseOf(space);
  const { links, nodes } = base.topology;
  const link = { ...links.sameZone, latency: between(plan.latency) };
  const within = recoveryTime(space);
  const timeout = operationTimeout(space);
  const operations = [...plan.operations, ...finalOperations(space, plan)].filter(({ at }) => at < end);
  const duration = plan.healAt + within;
  const retry = {
    attempts: 2,
    backoff: { min: 10 * MILLISECOND, max: 50 * MILLISECOND },
    budget: Number.POSITIVE_INFINITY,
  };
  const heal: PlannedFault = { kind: 'heal', groups: [], at: plan.healAt, parameters: { fault: 'all' } };
  return {
    ...base,
    ...{ name: `${space.service.program} ${plan.seed}`, seed: plan.seed, duration: Math.min(duration, end) },
    topology: {
      ...base.topology,
      links: { ...links, sameRack: link, sameZone: link },
      nodes: nodes.map((node) => {
        const disk = { ...node.machine.disk, fsync: between(plan.fsync) };
        return node.role === 'server' ? { ...node, machine: { ...node.machine, disk } } : node;
      }),
    },
    services: [space.service],
    clients: base.clients.map((client) => ({
      ...{ ...client, timeout, attemptTimeout: timeout, retry, operations },
      ...{ kind: 'scripted' as const, mix: mixOfScript(operations), users: operations.length },
    })),
    faults: [...plan.faults, ...(plan.faults.length > 0 ? [heal] : [])].filter(({ at }) => at < end).map(toFault),
    verify: {
      logs: false,
      linearizability: true,
      ...(end >= duration && { liveness: { after: plan.healAt, within } }),
    },
  };
}

function finalOperations(space: ProgramSpace, { operations, healAt }: ProgramPlan): ScriptedOperation[] {
  const { startup, service } = space;
  const keys = [...new Set(operations.flatMap(({ key }) => keysIn(key)))];
  const within = recoveryTime(space);
  const early = FINAL_ROUNDS.map((multiple) => multiple * startup);
  const late = [0.5, 0.7, 0.9].map((share) => share * within).filter((time) => time > Math.max(...early));
  return [...early, ...late].flatMap((after, round) => {
    const at = healAt + Math.round(after / MILLISECOND) * MILLISECOND;
    const reads = (keys.length === 0 ? [FINAL_KEY] : keys).flatMap((key) =>
      service.nodes.map((via): ScriptedOperation => ({ at, f: 'read', key, via })),
    );
    // In turn at every node, because a program need neither forward a write nor name its leader.
    const writers = round === 0 ? service.nodes.slice(0, 1) : service.nodes;
    return [...reads, ...writers.map((via): ScriptedOperation => ({ at, f: 'write', key: FINAL_KEY, via }))];
  });
}

function toFault({ kind, groups, at, for: length, parameters }: PlannedFault, index: number): FaultSpec {
  return {
    ...{ name: `${kind}#${index + 1}`, kind, targets: groups, schedule: { type: 'at', times: [at] } },
    ...(length !== undefined && { length: constantSpec(length) }),
    parameters: withDefaults(kind, faultKinds.get(kind)?.parameters ?? {}, parameters),
  };
}
