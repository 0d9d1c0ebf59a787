/**
 * Builds a uniform view of a machine, whatever runs on it: replicas of any protocol or scheme, servers, executors or
 * workers.
 */
import { consensusProtocols } from '../../algorithms/consensus/registry.ts';
import type { ProcessId } from '../../algorithms/environment.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { Simulation } from '../../simulation/build-simulation.ts';
import type { LogTails } from './log-tails.ts';
import type { MachineView, ServiceStatus } from './trace-segment.ts';

/** What is known by observation only. */
export interface ObservedState {
  readonly logs: LogTails;
  /** The same array as long as nothing changes. */
  keys(service: string, node: NodeId): readonly number[] | undefined;
  /** Tasks that run there. */
  tasks(service: string, node: NodeId): number;
  /** Of a worker: its role and token, as it told them last. */
  role(service: string, node: NodeId): { readonly role: string; readonly term: number } | undefined;
}

/** Shards of one store that a machine shows. */
const SHARDS_MAX = 4;

export function createMachineViewer(simulation: Simulation, heard: ObservedState): (node: NodeId) => MachineView {
  const { cluster, stores, pools, batches, workerGroups, scenario } = simulation;
  const names = scenario.topology.nodes.map(({ name }) => name);
  const shortNames = names.map((name) => name.split('@')[0]);
  const nameOf = (process: ProcessId): string => shortNames[cluster.nodeOf(process)];
  const placed = <S extends { replicas(): readonly NodeId[] }>(all: readonly S[], node: NodeId): readonly S[] =>
    all.filter((service) => service.replicas().includes(node));
  const plans = names.map((_, node) => ({
    stores: placed(stores, node).slice(0, SHARDS_MAX),
    pools: pools.map((pool) => ({ pool, server: pool.replicas().indexOf(node) })).filter(({ server }) => server >= 0),
    batches: placed(batches, node),
    groups: placed(workerGroups, node),
  }));

  const replica = (store: Simulation['stores'][number], node: NodeId): ServiceStatus => {
    const service = store.name;
    const status = store.status(node);
    if (status === undefined) return { service, state: 'does not run', term: 0 };
    const { role, term, leader, commitIndex, appliedIndex, membership } = status;
    const protocol = consensusProtocols.get(store.spec.consensus);
    return {
      service,
      state: role,
      term,
      epoch: protocol?.logs === 'slots' ? 'ballot' : undefined,
      leader: leader === undefined ? undefined : nameOf(leader),
      votes: protocol && membership.voters.includes(store.processOn(node)),
      committed: commitIndex,
      applied: appliedIndex,
      log: heard.logs.endOf(store.processOn(node)),
      waits: store.awaiting(node, nameOf),
    };
  };

  return (node) => {
    const plan = plans[node];
    const parts: ServiceStatus[] = [
      ...plan.stores.map((store) => replica(store, node)),
      ...plan.pools.map(({ pool, server }) => ({
        service: pool.name,
        state: pool.state(server),
        term: 0,
        load: pool.load(server),
        keys: heard.keys(pool.name, node),
      })),
      ...plan.batches.map(({ name }) => ({
        service: name,
        state: 'runs tasks',
        term: 0,
        load: heard.tasks(name, node),
      })),
      ...plan.groups.map(({ name }) => {
        const told = heard.role(name, node);
        return { service: name, state: told?.role ?? 'follower', term: told?.term ?? 0 };
      }),
    ];
    const isOff = parts.length > 0 && parts.every(({ state }) => state === 'off');
    const power = cluster.isRunning(node) ? 'up' : cluster.isUp(node) ? 'paused' : isOff ? 'off' : 'down';
    return { power, parts };
  };
}

const FIELDS = [
  'service',
  'state',
  'term',
  'load',
  'keys',
  'leader',
  'votes',
  'committed',
  'applied',
  'log',
  'waits',
] as const;

export const isSameView = (a: MachineView, b: MachineView): boolean =>
  a.power === b.power &&
  a.parts.length === b.parts.length &&
  a.parts.every((part: ServiceStatus, i) => FIELDS.every((field) => part[field] === b.parts[i][field]));
