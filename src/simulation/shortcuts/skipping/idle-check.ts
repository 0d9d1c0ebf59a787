/**
 * Is the cluster idle? No active fault can change anything by itself, no request and no delayed message is in flight, the control
 * plane has detected what it will detect, and every service is idle (`engine/service-runtime/steady-state.ts`). Then only keep-alives are exchanged
 * until the next scheduled event, unless a message is late. `timeout-risk.ts` bounds the chance of that.
 */

import type { Micros } from '../../../core/time.ts';
import { membershipSteadyState } from '../../../engine/service-runtime/detection/steady-state.ts';
import type {
  BackgroundCalls,
  IdleDetectors,
  IdleServers,
  IdleState,
  LeaseRenewals,
  SteadyState,
} from '../../../engine/service-runtime/steady-state.ts';
import { exchangedSpeeds } from '../../../scenario/scenario.ts';
import type { Simulation } from '../../build-simulation.ts';
import { commonPeriod } from './is-periodic.ts';

export interface IdleCluster {
  readonly servers: readonly IdleServers[];
  readonly detectors: readonly IdleDetectors[];
  readonly calls: readonly BackgroundCalls[];
  readonly leases: readonly LeaseRenewals[];
  /** Names the steady state of all services, and the speeds of the cores if maintenance changes them. */
  readonly state: string;
  /** The smallest `IdleState.lengthMax`. */
  readonly lengthMax: Micros;
  /** Everything that happens repeats after this long; undefined if that is too long to be of use. */
  readonly period: Micros | undefined;
  /** A multiple of every `IdleState.phases`; 1 if there are none. */
  readonly phase: Micros;
}

const NEVER_IDLE: SteadyState = { idle: () => undefined };

/** The steady states of every service and of the control plane's failure detector. */
export function steadyStatesOf({ services, cluster, controlPlane }: Simulation): SteadyState[] {
  const all = [...services.values()].map(({ steadyState }) => steadyState ?? NEVER_IDLE);
  return controlPlane?.members === undefined ? all : [...all, membershipSteadyState(cluster, controlPlane.members)];
}

/** Whether only the services can keep the cluster from being idle. */
export const isUndisturbed = ({ faults, clients, cluster, controlPlane }: Simulation): boolean =>
  faults.inert() &&
  cluster.lateMessages() === 0 &&
  controlPlane?.settled() !== false &&
  clients.every((client) => client.pending() === 0);

/** Samples of latency and utilization are valid only for the speeds at which they were taken. */
const coreSpeeds = ({ scenario, cluster }: Simulation): number[] =>
  exchangedSpeeds(scenario).length === 0 ? [] : scenario.topology.nodes.map(({ id }) => cluster.speedOf(id));

/** Undefined unless the cluster is idle. */
export function findIdle(simulation: Simulation): IdleCluster | undefined {
  if (!isUndisturbed(simulation)) return undefined;
  const states: IdleState[] = [];
  for (const service of steadyStatesOf(simulation)) {
    const state = service.idle();
    if (state === undefined || service.laggingConnections?.()) return undefined;
    states.push(state);
  }
  const periods = [
    ...gather(states, ({ periods }) => periods),
    ...gather(simulation.clients, ({ loads }) => gather(loads, ({ period }) => (period === undefined ? [] : [period]))),
    ...(simulation.controlPlane?.rhythms ?? []),
  ];
  return {
    servers: gather(states, ({ servers }) => servers),
    detectors: gather(states, ({ detectors }) => detectors),
    calls: gather(states, ({ calls }) => calls),
    leases: gather(states, ({ leases }) => leases),
    state: [...states.map(({ name }) => name), ...coreSpeeds(simulation)].join('; '),
    lengthMax: Math.min(...states.map(({ lengthMax = Number.POSITIVE_INFINITY }) => lengthMax)),
    period: periods.reduce<Micros | undefined>(commonPeriod, 1),
    phase: gather(states, ({ phases }) => phases).reduce((all, one) => commonPeriod(all, one) ?? all, 1),
  };
}

/** Like `flatMap`, which is several times slower. A run makes hundreds of thousands of idle checks. */
function gather<Source, Item>(
  sources: readonly Source[],
  itemsOf: (source: Source) => readonly Item[] | undefined,
): Item[] {
  const all: Item[] = [];
  for (const source of sources) {
    const items = itemsOf(source);
    if (items !== undefined) for (const item of items) all.push(item);
  }
  return all;
}
