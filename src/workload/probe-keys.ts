/**
 * Which keys a probe writes. If the outcome of a request depends on its key, the probe cycles through keys that cover the key space,
 * so that the share of failed probes is the share of the key space that is down. Each shard of a store has a probe of its own.
 */
import { balancingAlgorithms } from '../algorithms/balancing/registry.ts';
import { replicationSchemes } from '../algorithms/replication/registry.ts';
import type { Topology } from '../cluster/topology.ts';
import { murmur3 } from '../core/hash.ts';
import { randomInteger, randomStream } from '../core/random/random-stream.ts';
import type { PoolSpec } from '../services/pool/pool.ts';
import { shardOfKey } from '../services/replicated-store/shards.ts';
import type { ServiceSpec } from '../services/service.ts';
import type { MachineShare } from './machine-share.ts';

/** The key space of a service, as equally large partitions. */
export interface KeySpace {
  readonly partitions: number;
  partitionOf(key: string): number;
  /** 1 if all keys of a partition share their fate; more if the keys are a sample. */
  readonly keysPerPartition: number;
  /** While a part of the key space is down, at least one of this many consecutive probes fails (almost surely, for a sample). */
  readonly sweep: number;
}

/** Every key has the same replicas. */
export const ONE_PARTITION: KeySpace = { partitions: 1, partitionOf: () => 0, keysPerPartition: 1, sweep: 1 };

/** Keys per zone where the partitions are not known, as with a balancer that hashes. */
const SAMPLE_SIZE = 1024;
const HASH_RANGE_BITS = 6;
/** A sample misses a share of 1/n in 8n probes with a chance of e⁻⁸. */
const SAMPLE_SWEEPS = 8;

interface System {
  readonly services: readonly ServiceSpec[];
  readonly topology: Topology;
}

export function keySpaceOf(system: System, target: string): KeySpace {
  const service = system.services.find(({ name }) => name === target);
  if (service?.kind === 'pool') return keySpaceOfPool(system, service);
  const partitions = ringSize(service, system.topology);
  if (partitions === 1) return ONE_PARTITION;
  return { partitions, partitionOf: (key) => murmur3(key) % partitions, keysPerPartition: 1, sweep: partitions };
}

/** The partitions of a store that keeps each key on only some of its replicas; otherwise 1. A key's hash modulo this is its partition. */
function ringSize(service: ServiceSpec | undefined, { nodes }: Topology): number {
  if (service?.kind !== 'replicated-store') return 1;
  const { consensus, options, voters } = service;
  const scheme = replicationSchemes.get(consensus);
  if ((scheme?.copies?.(options) ?? voters.length) >= voters.length) return 1;
  const domains = voters.map((node) => nodes[node]);
  return scheme?.replicaSets?.(options, domains).length ?? voters.length;
}

/** The probes of a pool always vary their key, since a plug-in balancer may hash it without declaring so. */
function keySpaceOfPool({ services, topology }: System, entry: PoolSpec): KeySpace {
  const pools = new Set([entry]);
  const rings: { readonly caller: string; readonly size: number }[] = [];
  for (const { name: caller, calls } of pools) {
    for (const { target } of calls) {
      const called = services.find(({ name }) => name === target);
      if (called?.kind === 'pool') pools.add(called);
      const size = ringSize(called, topology);
      if (size > 1) rings.push({ caller, size });
    }
  }
  const finest = Math.max(...[...pools].map(partsOfPool), ...rings.map(({ size }) => size));
  const [ring] = rings;
  const partitions = ring?.size ?? 1 << HASH_RANGE_BITS;
  return {
    partitions,
    // A server passes a request on to a store under this key, see ``.
    partitionOf: (key) =>
      ring === undefined
        ? murmur3(key) >>> (32 - HASH_RANGE_BITS)
        : murmur3(`${ring.caller}/${murmur3(key)}`) % partitions,
    keysPerPartition: Math.ceil(SAMPLE_SIZE / partitions),
    sweep: finest === 1 ? 1 : Math.min(SAMPLE_SWEEPS * finest, SAMPLE_SIZE),
  };
}

/** n, where 1/n is the smallest share of the keys that the pool can fail for: those of one server, or of a defect. */
function partsOfPool({ routing: { balancer, options }, nodes, releases }: PoolSpec): number {
  const hashes = [balancer, options.over].some((name) => balancingAlgorithms.get(name as string)?.hashesKey);
  const defects = releases.map(({ bad }) => (bad === undefined || bad.keys === 0 ? 1 : Math.ceil(1 / bad.keys)));
  return Math.max(hashes ? nodes.length : 1, ...defects);
}

export const probeKey = ({ client, zone }: MachineShare): string => `${client}/${zone}`;

/** The key that a machine probes one shard with. */
export function probeKeyOfShard(share: MachineShare, shard: number, shards: number): string {
  for (let number = 0; ; number++) {
    const key = `${probeKey(share)}/${number}`;
    if (shardOfKey(key, shards) === shard) return key;
  }
}

/**
 * The keys that a machine cycles through. Consecutive keys are far apart, since neighbouring partitions fail together. Zones start
 * at evenly spaced partitions, and the seed shifts them all, so that a short scripted fault is seen without bias over several runs.
 */
export function probeKeys(space: KeySpace, share: MachineShare): string[] {
  const { partitions, keysPerPartition } = space;
  if (partitions * keysPerPartition === 1) return [probeKey(share)];
  const random = randomStream(share.seed, `probe-keys/${share.client}`);
  const first = randomInteger(random, partitions) + Math.floor((share.index * partitions) / share.count);
  const found = Array.from({ length: partitions }, (): string[] => []);
  let missing = partitions * keysPerPartition;
  for (let number = randomInteger(random, 1_000_000); missing > 0; number++) {
    const key = `${probeKey(share)}/${number}`;
    const keys = found[space.partitionOf(key)];
    if (keys.length === keysPerPartition) continue;
    keys.push(key);
    missing--;
  }
  const stride = strideOver(partitions);
  return Array.from(
    { length: partitions * keysPerPartition },
    (_, tick) => found[(first + tick * stride) % partitions][Math.floor(tick / partitions)],
  );
}

/** A step near the golden section of `count` that visits every position. */
function strideOver(count: number): number {
  const divisor = (a: number, b: number): number => (b === 0 ? a : divisor(b, a % b));
  let stride = Math.round(0.382 * count);
  while (divisor(count, stride) !== 1) stride++;
  return stride;
}
