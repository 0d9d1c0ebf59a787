/** Follows one key of a quorum store: the version that each replica holds, and the clients' writes and reads. */
import { quorum } from '../../../algorithms/replication/quorum/quorum.ts';
import type { NodeId } from '../../../engine/kernel/observation.ts';
import { createWrittenKeys, hasMade, type KeyWrite } from '../../../engine/measure/replication/key-writes.ts';
import { stalenessOf } from '../../../engine/measure/replication/stale-reads.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { ReplicatedStore } from '../../../service-kinds/replicated-store/replicated-store.ts';
import { isStore } from '../../../service-kinds/replicated-store/store-spec.ts';
import { buildSimulation, type Simulation } from '../../../simulation/build-simulation.ts';
import type { IndexedLayout } from '../../engine/run-layout.ts';
import type { From, KeyOperation, ValuesClip } from './clip.ts';

/** The key is chosen from this many requests, which are the same in variants with the same clients. */
const REQUESTS_SAMPLED = 300;
/** A pilot run ends after this many events. */
const PILOT_EVENTS_MAX = 50_000;
const STALENESS = /\.(staleReads|versionsBehind|secondsBehind)$/;

/** The shards of the first quorum store that a client calls. */
function quorumShards({ scenario, services }: Simulation): readonly ReplicatedStore[] {
  const isCalled = (name: string): boolean => scenario.clients.some(({ target }) => target === name);
  const spec = scenario.services.filter(isStore).find((each) => each.consensus === quorum.name && isCalled(each.name));
  return spec === undefined ? [] : (services.get(spec.name)?.groups as readonly ReplicatedStore[]);
}

/** The most requested key of a pilot run, and its shard. Probes count only if there is no other client. */
function busiestKey(scenario: Scenario, seed: number, shards: readonly ReplicatedStore[]) {
  const { trace, kernel } = buildSimulation(scenario, seed);
  const hasUsers = scenario.clients.some(({ kind }) => kind !== 'probe');
  const counts = new Map<string, number>();
  let busiest: { key: string; shard: ReplicatedStore } | undefined;
  let sampled = 0;
  trace.subscribe('operation', ({ type, service, key, probe }) => {
    const shard = shards.find(({ name }) => name === service);
    if (type !== 'invoke' || shard === undefined || (probe && hasUsers)) return;
    const count = (counts.get(key) ?? 0) + 1;
    if (busiest === undefined || count > (counts.get(busiest.key) ?? 0)) busiest = { key, shard };
    counts.set(key, count);
    if (++sampled === REQUESTS_SAMPLED) kernel.stop();
  });
  kernel.run(scenario.duration, PILOT_EVENTS_MAX);
  return busiest;
}

/** An animation of single requests is too slow to reach a lab's faults, so a lab with faults gets it only if it measures staleness. */
export const isAboutValues = ({ faults }: Scenario, metrics: readonly string[]): boolean =>
  faults.length === 0 || metrics.some((name) => STALENESS.test(name));

/** Call `look` after every event. Undefined unless clients call a quorum store. */
export function watchValues(simulation: Simulation, seed: number, { placeOf }: IndexedLayout) {
  const { scenario, trace, kernel } = simulation;
  const shards = quorumShards(simulation);
  const busiest = shards.length > 0 ? busiestKey(scenario, seed, shards) : undefined;
  if (busiest === undefined) return undefined;
  const { key, shard } = busiest;
  const written = createWrittenKeys();
  const writes: KeyWrite[] = [];
  const versionOf = (value: unknown): number => writes.findLastIndex((write) => hasMade(write, value)) + 1;
  const operations: KeyOperation[] = [];
  const fresh: number[] = [];
  const stale: number[] = [];
  const sentAt = new Map<number, number>();
  /** By client machine: the last message that it received, which is the answer when an operation ends. */
  const replies = new Map<NodeId, KeyOperation['reply']>();
  trace.subscribe('message', ({ type, id, time, fromNode, toNode }) => {
    if (type === 'send') sentAt.set(id, time);
    else replies.set(toNode, { time: sentAt.get(id) ?? time, place: placeOf(fromNode) });
  });
  trace.subscribe('operation', (operation) => {
    const { type, service, f, id, value, invokedAt, time, node } = operation;
    if (!shards.some(({ name }) => name === service)) return;
    const isRead = f === 'read';
    const isShown = operation.key === key;
    if (!isRead) written.note(operation);
    if (!isRead && isShown && type === 'invoke') writes.push({ id, f, value, invokedAt, endedAt: Infinity });
    if (type !== 'ok') return;
    const behind = isRead && stalenessOf(written.of(operation.key), value, invokedAt, written.older(operation.key));
    const isStale = behind && behind.versions > 0;
    if (isRead && invokedAt >= 0) (isStale ? stale : fresh).push(time);
    if (!isShown) return;
    const version = isRead ? versionOf(value) : writes.findLastIndex((write) => write.id === id) + 1;
    const missed = isStale
      ? operations.findLast((write) => !write.isRead && write.time === invokedAt - behind.time)
      : undefined;
    operations.push({ isRead, version, invokedAt, time, reply: replies.get(node), missed });
  });
  const replicas = shard.replicas().map((node) => ({
    node,
    value: null as unknown,
    versions: [{ time: -Infinity, value: 0 }] as From<number>[],
  }));
  return {
    look(): void {
      for (const replica of replicas) {
        const value = shard.left?.(key, replica.node);
        if (value === replica.value) continue;
        replica.value = value;
        const version = versionOf(value);
        if (version !== replica.versions.at(-1)?.value) replica.versions.push({ time: kernel.now, value: version });
      }
    },
    clip: (): ValuesClip => ({
      replicas: replicas.flatMap(({ node, versions }) => {
        const place = placeOf(node);
        return place === undefined || versions.length === 1 ? [] : { place, versions };
      }),
      operations,
      fresh,
      stale,
    }),
  };
}
