/** The parts of a hunted algorithm's scenario: all machines in one zone, perfect clocks, and a scripted client per caller. */

import type { DistributionSpec } from '../../core/distributions/distribution.ts';
import { constantSpec } from '../../core/distributions/distribution.ts';
import type { Range } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import { MILLISECOND } from '../../core/time.ts';
import type { LinkSpec, NodePlan, Topology } from '../../engine/cluster/topology.ts';
import type { VerifySpec } from '../../engine/verify/verify-spec.ts';
import type { ClientSpec, ScriptedOperation } from '../../engine/workload/client.ts';
import { mixOfScript } from '../../scenario/compile/compile-script.ts';
import { defaultScenario } from '../../scenario/print/default-values.ts';
import { upToTenth } from './draw/protocol-timing.ts';
import type { Healing, Plan, PlannedOperation } from './plan.ts';
import { HEALED_CLIENT, STORE } from './plan.ts';

const ZONE = 'a';
export const HEALED_KEY = 'healed';
const HEALED_CALLS = 5;
const VALUE_BYTES = 50;
/** High enough that a client times out first: an attempt takes longer than the shortest pause. */
const ATTEMPTS = 10_000;
const BACKOFF: Range = { min: 10 * MILLISECOND, max: 200 * MILLISECOND };
const SHORTEST_ATTEMPT = 200 * MILLISECOND;
/** Requests and answers that fit into an attempt, with what replicas say to each other in between. */
const TRIPS_PER_ATTEMPT = 6;
const ATTEMPTS_PER_CALL = 6;

/** The servers, and after them a machine for each of the `others`. */
export function plannedTopology(
  { latency, fsync }: Pick<Plan, 'latency' | 'fsync'>,
  servers: number,
  others: readonly { readonly name: string }[] = [],
): Topology {
  const nodes = [
    ...Array.from({ length: servers }, (_, id) => serverMachine(id, fsync)),
    ...others.map(({ name }, index) => clientMachine(servers + index, name)),
  ];
  return { nodes, links: linksOf(latency) };
}

/** A run that was cut short once its property had broken may end before liveness is due. */
export function plannedLiveness({ healing, duration }: Plan): Pick<VerifySpec, 'liveness'> {
  if (healing === undefined || healing.at + healing.within > duration) return {};
  return { liveness: { after: healing.at, within: healing.within } };
}

export const uniformIn = ({ min, max }: Range): DistributionSpec =>
  min === max ? constantSpec(min) : { kind: 'uniform', min, max };

const serverMachine = (id: number, fsync: Range): NodePlan => ({
  id,
  name: `n${id + 1}`,
  role: 'server',
  region: 'r',
  zone: ZONE,
  rack: `${ZONE}/r1`,
  machine: {
    cores: 1,
    speed: 1,
    disk: {
      write: constantSpec(0),
      fsync: uniformIn(fsync),
      bandwidth: Number.POSITIVE_INFINITY,
      capacity: Number.POSITIVE_INFINITY,
      groupCommit: true,
    },
    clock: { offset: constantSpec(0), drift: 0 },
  },
});

export const clientMachine = (id: number, client: string, zone = ZONE): NodePlan => ({
  ...serverMachine(id, { min: 0, max: 0 }),
  name: `${client}@${zone}`,
  role: 'client',
  zone,
  rack: `${zone}/@clients`,
});

function linksOf(latency: Range): Topology['links'] {
  const link: LinkSpec = {
    latency: uniformIn(latency),
    loss: 0,
    duplicate: 0,
    reorder: 0,
    bandwidth: Number.POSITIVE_INFINITY,
  };
  const sameNode = { ...link, latency: constantSpec(0) };
  // There is one zone: what is said of other links would have no effect.
  const { crossZone, crossRegion } = defaultScenario().topology.links;
  return { sameNode, sameRack: link, sameZone: link, crossZone, crossRegion, regionPairs: {} };
}

/** The clients in order of their numbers, without those that make no calls, and the `healed` client. */
export function plannedClients(plan: Plan, healed = healedClient): ClientSpec[] {
  const callers = [...new Set(plan.operations.map(({ client }) => client))].sort((a, b) => a - b);
  const attempt = Math.max(SHORTEST_ATTEMPT, TRIPS_PER_ATTEMPT * plan.latency.max);
  const scripted = callers.map((caller) =>
    scriptedClient(
      `c${caller + 1}`,
      plan.operations.filter(({ client }) => client === caller).map(toCall),
      ATTEMPTS_PER_CALL * attempt,
      attempt,
      plan.backoff,
    ),
  );
  // It never gives up, so it waits for disks as well: its attempts would fill the log faster than they empty it.
  const healedTimeout = Math.max(attempt, TRIPS_PER_ATTEMPT * plan.fsync.max);
  if (plan.healing === undefined) return scripted;
  return [...scripted, healed(plan.healing, healedTimeout)];
}

export const toCall = ({ at, f, key, via }: PlannedOperation): ScriptedOperation => ({
  at,
  f,
  key,
  ...(via === undefined ? {} : { via }),
});

const healedClient = ({ at, within, first = 'write' }: Healing, attempt: Micros): ClientSpec => {
  const step = upToTenth(within / (2 * HEALED_CALLS));
  const calls = Array.from({ length: HEALED_CALLS }, (_, i): ScriptedOperation => {
    // As a rule the first two are all that it takes, and the cluster idles between them.
    return { at: at + (i === 1 ? upToTenth(step / 4) : i * step), f: i % 2 === 0 ? first : 'read', key: HEALED_KEY };
  });
  return scriptedClient(HEALED_CLIENT, calls, within, attempt);
};

export const scriptedClient = (
  name: string,
  operations: readonly ScriptedOperation[],
  timeout: Micros,
  attemptTimeout: Micros,
  backoff = BACKOFF,
): ClientSpec => ({
  name,
  target: STORE,
  zones: [ZONE],
  timeout,
  attemptTimeout: Math.min(attemptTimeout, timeout),
  retry: {
    attempts: ATTEMPTS,
    backoff,
    budget: Number.POSITIVE_INFINITY,
    lateAnswers: true,
  },
  valueBytes: VALUE_BYTES,
  kind: 'scripted',
  keys: { kind: 'uniform', count: 1 },
  mix: mixOfScript(operations),
  users: operations.length,
  operations,
});
