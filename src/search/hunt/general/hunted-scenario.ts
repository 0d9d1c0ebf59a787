/** The user's scenario as the general space keeps it: its machines, services and clients, without its faults and planned changes. */

import { getOrCreate } from '../../../core/get-or-create.ts';
import { murmur3 } from '../../../core/hash.ts';
import type { Micros } from '../../../core/time.ts';
import { MILLISECOND, SECOND } from '../../../core/time.ts';
import { faultKinds } from '../../../engine/faults/registry.ts';
import type { NodeId } from '../../../engine/kernel/observation.ts';
import { kindOf, nodesOf } from '../../../engine/service-runtime/registry.ts';
import type { BaseSpec } from '../../../engine/service-runtime/service.ts';
import { standardValueBytes } from '../../../scenario/compile/compile-clients.ts';
import { parseScenario } from '../../../scenario/parse-scenario.ts';
import { printScenario } from '../../../scenario/print/print-scenario.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { ServiceHunt } from '../kind-hunt.ts';
import { kindHuntOf, serviceHuntOf } from '../kind-hunt.ts';
import { scriptedClient } from '../planned-system.ts';
import type { ChosenSpace, SpaceRequest } from '../search-space.ts';

/** Plain data, and part of every plan. */
export interface HuntedScenario {
  /** A scenario file. Plans are built from what the parser reads, so that a printed finding is read back exactly. */
  readonly text: string;
  /** A hash of its compiled services, which covers code that the text only names. */
  readonly digest: number;
  /** The service that the hunt is about. */
  readonly service: string;
  /** Faults and waits are multiples of it. */
  readonly timeScale: Micros;
  /** The bound on recovery for a service that is not scripted. Absent: its liveness is not checked. */
  readonly recoversWithin?: Micros;
  /** In a run without faults. Absent: not measured. */
  readonly eventsPerSecond?: number;
}

export interface HuntedService extends ServiceHunt {
  readonly spec: BaseSpec;
  readonly nodes: readonly NodeId[];
}

export interface HuntedSystem {
  readonly base: Scenario;
  /** Those that run on nodes. */
  readonly services: readonly HuntedService[];
  readonly subject: HuntedService;
}

/** The scenario or its subject cannot be hunted as it is. This is the user's to fix, and no finding. */
export class CannotHunt extends Error {
  override readonly name = 'CannotHunt';
}

/** The subject is a service whose kind asks for the general space, if possible one that clients call. */
export function chooseScenario({ scenario, file, wanted }: SpaceRequest): ChosenSpace | string | undefined {
  const asking = scenario.services.filter((spec) => kindHuntOf(spec) && kindHuntOf(spec)?.space === undefined);
  const spec = asking.find(({ name }) => scenario.clients.some(({ target }) => target === name)) ?? asking[0];
  if (spec === undefined || wanted !== undefined) return undefined;
  const hunt = serviceHuntOf(spec);
  const { title = spec.kind, script, timeScale = SECOND, recoversWithin = scenario.verify.liveness?.within } = hunt;
  const [problem] = scenario.services.flatMap((each) => problemOf(each) ?? []);
  if (problem !== undefined) return problem;
  if (script !== undefined && !(script.operations.includes('read') && script.operations.includes('write')))
    return `a hunt needs read and write among the operations of ${title}`;
  const text = printScenario(withoutEvents(scenario, spec, hunt));
  const parsed = parseScenario({ name: file, text, sha256: '' });
  if (!parsed.ok)
    return `${file} cannot be hunted, because a hunt reads no other files and keeps only the services and their load: ${parsed.problems[0].message}`;
  const isCalled = parsed.scenario.clients.length > 0;
  const hunted = { text, digest: digestOf(parsed.scenario), service: spec.name, timeScale };
  return {
    protocol: title,
    options: {},
    scenario: { ...hunted, ...(isCalled && recoversWithin !== undefined && { recoversWithin }) },
  };
}

const digestOf = ({ services }: Scenario): number => murmur3(JSON.stringify(services));

/** Plug-ins need not be written in TypeScript. */
function problemOf(spec: BaseSpec): string | undefined {
  const { faults = [], tolerates = 0, timeScale = SECOND, recoversWithin = SECOND } = serviceHuntOf(spec);
  const where = `hunt of the kind ${spec.kind}`;
  if (!Array.isArray(faults)) return `${where}: faults is a list, such as ['crash', 'partition']`;
  const unknown = faults.find((kind) => (faultKinds.get(kind)?.targets ?? 'none') === 'none');
  if (unknown !== undefined)
    return `${where}: ${unknown} is no fault of nodes; \`fivenines list faults\` shows the faults`;
  if (tolerates !== 'all' && tolerates !== 'minority' && !(Number.isInteger(tolerates) && tolerates >= 0))
    return `${where}: tolerates is a number of nodes, 'minority' or 'all'`;
  if (![timeScale, recoversWithin].every((time) => Number.isInteger(time) && time >= MILLISECOND))
    return `${where}: timeScale and recoversWithin are whole microseconds, at least 1000`;
  return undefined;
}

function withoutEvents(scenario: Scenario, spec: BaseSpec, { script }: ServiceHunt): Scenario {
  const target = spec.name;
  const { name, duration, topology, services, clients, jobs, controlPlane, compression, security } = scenario;
  const { liveness: _, steadyLeader: __, ...verify } = scenario.verify;
  const retry = {
    attempts: 2,
    backoff: { min: 10 * MILLISECOND, max: 50 * MILLISECOND },
    budget: Number.POSITIVE_INFINITY,
  };
  const caller = scriptedClient(
    services.some((each) => each.name === 'client') ? 'caller' : 'client',
    [],
    SECOND,
    SECOND,
  );
  // A finding that set an ignored key would replay with a warning.
  const valueBytes = kindOf(spec).callable?.ignoredKeys?.valueSize ? standardValueBytes() : caller.valueBytes;
  return {
    name,
    description: '',
    sha256: '',
    duration,
    warmup: 0,
    runs: 1,
    seed: 1,
    faults: [],
    expect: [],
    topology,
    services,
    jobs,
    controlPlane,
    compression,
    security,
    ...(script === undefined
      ? { clients, verify: { ...verify, logs: true }, fastForward: 'never', skipIdle: false }
      : {
          clients: [{ ...caller, valueBytes, target, retry, zones: [topology.nodes[0].zone] }],
          verify: { ...verify, linearizability: true },
        }),
  };
}

const opened = new Map<string, HuntedSystem>();

/** Throws if this process has other code for the services than the one that began the hunt. */
const openScenario = ({ text, digest, service }: HuntedScenario): HuntedSystem =>
  getOrCreate(opened, `${digest} ${service} ${text}`, () => {
    const base = readScenario(text);
    if (digestOf(base) !== digest) throw new CannotHunt(`the code of ${service} has changed since the hunt began`);
    const all = base.services.map((spec) => ({ ...serviceHuntOf(spec), spec, nodes: nodesOf(spec) }));
    const subject = all.find(({ spec }) => spec.name === service) as HuntedService;
    return { base, subject, services: all.filter(({ nodes }) => nodes.length > 0) };
  });

/** RangeError if the text is no valid scenario. */
export function readScenario(text: string): Scenario {
  const parsed = parseScenario({ name: 'hunted', text, sha256: '' });
  if (!parsed.ok) throw new RangeError(parsed.problems[0].message);
  return parsed.scenario;
}

/** The scenario of a plan or a space that the general space owns. */
export const scenarioOf = (subject: { readonly scenario?: HuntedScenario }): HuntedScenario & HuntedSystem => {
  const scenario = subject.scenario as HuntedScenario;
  return { ...scenario, ...openScenario(scenario) };
};
