/**
 * Resolves a target to the machines that it selects at this moment. Random choices take a fixed number of draws,
 * whatever the state of the cluster, so that a stream stays aligned between runs that differ in what they run.
 */

import { type RandomStream, randomInteger } from '../../core/random/random-stream.ts';
import type { NodePlan, Place, Topology } from '../cluster/topology.ts';
import type { NodeId } from '../kernel/observation.ts';
import { shuffled } from './shuffled.ts';
import type { Level, PlaceLevel, Scope, Target } from './target.ts';
import type { ServiceView } from './world.ts';

export interface Surroundings {
  readonly topology: Topology;
  readonly services: readonly ServiceView[];
  /** Absent: all nodes run. */
  readonly isRunning?: (node: NodeId) => boolean;
}

const serviceNamed = (services: readonly ServiceView[], name: string): ServiceView => {
  const service = services.find((candidate) => candidate.name === name);
  if (service === undefined) throw new RangeError(`unknown service ${name}`);
  return service;
};

const standsIn = (node: Place, level: PlaceLevel, name: string): boolean => node[level] === name;

const serversIn = ({ topology, services }: Surroundings, scope: Scope | undefined): NodePlan[] => {
  const servers = topology.nodes.filter(({ role }) => role === 'server');
  if (scope === undefined) return servers;
  if (scope.type === 'place') return servers.filter((node) => standsIn(node, scope.level, scope.name));
  const replicas = serviceNamed(services, scope.service).replicas();
  return servers.filter(({ id }) => replicas.includes(id));
};

/** `count` of `items` without replacement, in their own order. Takes exactly `count` draws. */
function choose<T>(items: readonly T[], count: number, random: RandomStream): T[] {
  const left = items.map((_, index) => index);
  const chosen = new Set<number>();
  for (let i = 0; i < count; i++) {
    const draw = randomInteger(random, Math.max(1, left.length));
    if (left.length > 0) chosen.add(left.splice(draw, 1)[0]);
  }
  return items.filter((_, index) => chosen.has(index));
}

/** As `choose`, but nodes that are down or paused only make up the count. */
function chooseRunning(
  nodes: readonly NodeId[],
  count: number,
  { isRunning }: Surroundings,
  random: RandomStream,
): NodeId[] {
  const running = nodes.filter((node) => isRunning?.(node) ?? true);
  const others = nodes.filter((node) => !running.includes(node));
  const missing = Math.max(0, count - running.length);
  const chosen = [...choose(running, count - missing, random), ...choose(others, missing, random)];
  return nodes.filter((node) => chosen.includes(node));
}

const nodeMember = ({ name }: NodePlan): Target => ({ type: 'node', name });

/** The racks that the topology declares within the scope; undefined if the servers in the scope decide. */
function declaredRacks({ racks }: Topology, scope: Scope | undefined): readonly Place[] | undefined {
  if (scope === undefined) return racks;
  return scope.type === 'place' ? racks?.filter((rack) => standsIn(rack, scope.level, scope.name)) : undefined;
}

/** The nodes, zones, racks or regions in the scope, in the order of the topology. */
function membersOf(level: Level, scope: Scope | undefined, surroundings: Surroundings): Target[] {
  const servers = serversIn(surroundings, scope);
  if (level === 'node') return servers.map(nodeMember);
  const places = declaredRacks(surroundings.topology, scope) ?? servers;
  return [...new Set(places.map((place) => place[level]))].map((name) => ({ type: 'place', level, name }));
}

/** What `each …` stands for; any other target stands for itself alone. */
export const expandEach = (target: Target, surroundings: Surroundings): Target[] =>
  target.type === 'each' ? membersOf(target.level, target.scope, surroundings) : [target];

/** Replaces the random parts of a target by the nodes or places that they select. */
export function chooseTarget(target: Target, surroundings: Surroundings, random: RandomStream): Target {
  if (target.type === 'union')
    return { type: 'union', parts: target.parts.map((part) => chooseTarget(part, surroundings, random)) };
  if (target.type !== 'random') return target;
  const parts = choose(membersOf(target.level, target.scope, surroundings), target.count, random);
  return parts.length === 1 ? parts[0] : { type: 'union', parts };
}

/** The last one that makes a majority of those before it is one too many for a minority. */
function shareByVotes(
  nodes: readonly NodeId[],
  size: 'minority' | 'majority',
  votesOf: (node: NodeId) => number,
): NodeId[] {
  const all = nodes.reduce((sum, node) => sum + votesOf(node), 0);
  let votes = 0;
  const last = nodes.findIndex((node) => {
    votes += votesOf(node);
    return 2 * votes > all;
  });
  return nodes.slice(0, size === 'majority' ? last + 1 : last);
}

/** Machines in the order of the expression, each once. `rest` and `each` mean nothing by themselves: RangeError. */
export function resolveTarget(target: Target, surroundings: Surroundings, random: RandomStream): NodeId[] {
  const { topology, services } = surroundings;
  switch (target.type) {
    case 'node':
      return topology.nodes.filter(({ name }) => name === target.name).map(({ id }) => id);
    case 'place':
      return topology.nodes.filter((node) => standsIn(node, target.level, target.name)).map(({ id }) => id);
    case 'all':
      return serversIn(surroundings, undefined).map(({ id }) => id);
    case 'replicas':
      return [...serviceNamed(services, target.service).replicas()];
    case 'leader': {
      const leader = serviceNamed(services, target.service).leader();
      return leader === undefined ? [] : [leader];
    }
    case 'followers': {
      const service = serviceNamed(services, target.service);
      const leader = service.leader();
      const followers = (service.electorate?.() ?? service.replicas()).filter((node) => node !== leader);
      return target.count === 'all' ? followers : chooseRunning(followers, target.count, surroundings, random);
    }
    case 'server':
    case 'spare': {
      const service = serviceNamed(services, target.service);
      const isSpare = (node: NodeId): boolean => service.isSpare?.(node) ?? false;
      const nodes = service.replicas().filter((node) => isSpare(node) === (target.type === 'spare'));
      return choose(nodes, 1, random);
    }
    case 'share': {
      const service = serviceNamed(services, target.service);
      const replicas = service.electorate?.() ?? service.replicas();
      if (service.votes !== undefined) return shareByVotes(shuffled(replicas, random), target.size, service.votes);
      const majority = Math.floor(replicas.length / 2) + 1;
      return choose(replicas, target.size === 'majority' ? majority : replicas.length - majority, random);
    }
    case 'random':
      return resolveTarget(chooseTarget(target, surroundings, random), surroundings, random);
    case 'union':
      return [...new Set(target.parts.flatMap((part) => resolveTarget(part, surroundings, random)))];
    case 'each':
    case 'rest':
      throw new RangeError(`"${target.type}" cannot be resolved by itself`);
  }
}
