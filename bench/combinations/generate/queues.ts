/** A queue and the pool that consumes it. The pool calls only stores, so that no message causes another. */
import { consensusProtocols } from '../../../src/algorithms/consensus/registry.ts';
import type { Draw, Mapping } from './draw.ts';
import { placeService } from './machines.ts';
import { addPool } from './pools.ts';
import { type Constraints, hasPermissions, type System, servicesOf } from './system.ts';

export function addQueue(draw: Draw, system: System, constraints: Constraints): void {
  const { harsh, redundant } = constraints;
  const size = draw.pick(redundant ? [3, 3, 5] : [2, 3, 3, 4]);
  const { nodes, keys } = placeService(draw, system.machines, 'jobs', size, draw.chance(0.25));
  const replication = draw.pick([...consensusProtocols.keys(), 'primary-backup', 'chain']);
  const entry = {
    kind: 'queue',
    ...keys,
    replication,
    options: consensusProtocols.has(replication)
      ? { heartbeatInterval: '300ms', ...draw.maybe(0.5, () => ({ snapshotEvery: 50, snapshotKeep: 10 })) }
      : draw.maybe(0.5, () => ({ snapshotEvery: 50, logKept: 10 })),
    ...draw.maybe(0.5, () => ({ partitions: draw.pick([1, 8]), rebalance: draw.pick(['0s', '3s']) })),
    ...draw.maybe(0.7, () => ({ ackTimeout: harsh ? '20ms' : '8s', retryDelay: '1s', sessionTimeout: '10s' })),
    ...draw.maybe(0.4, () => ({ poison: { share: '1%', at: ['10s'] }, maxDeliveries: 3, retryDelay: '1s' })),
    ...draw.maybe(0.5, () => (harsh ? { capacity: 5, retention: '3s' } : { capacity: 10_000, retention: '1h' })),
    ...draw.maybe(0.4, () => ({ messageSize: '20kB', cpu: { request: '2ms' }, queueLimit: 50 })),
    objective: draw.maybe(0.6, () => '99% within 5s'),
  };
  system.services.push({ name: 'jobs', kind: 'queue', nodes, entry, hasLeader: true });
  addPool(draw, system, 'worker', constraints);
  system.services[system.services.length - 1].entry.consumes = 'jobs';
}

/** Called when the clients exist. The producers are a pool that users call, a client, or both. */
export function addProducers(draw: Draw, system: System): void {
  if (servicesOf(system, 'queue').length === 0) return;
  const api = servicesOf(system, 'pool').find(({ name }) => name === 'api');
  if (api !== undefined) api.entry.calls = [...((api.entry.calls ?? []) as Mapping[]), { target: 'jobs' }];
  if (api === undefined || draw.chance(0.5))
    (system.file.clients as Mapping).producers = { target: 'jobs', timeout: '5s', arrivals: { poisson: '2/s' } };
}

/** Called last. A second queue is a copy of the first on the same nodes, so it tolerates the same faults. */
export function addConsumerSettings(draw: Draw, system: System, { harsh }: Constraints): void {
  const [queue] = servicesOf(system, 'queue');
  if (queue === undefined) return;
  const { entry } = queue;
  entry.batch = draw.maybe(0.3, () => 5);
  entry.prefetch = draw.maybe(0.3, () => (harsh ? 1 : 200));
  entry.whenFull = draw.maybe(0.3, () => 'block');
  if (entry.ackTimeout !== undefined)
    entry.whenConsumerLost = draw.maybe(0.3, () => draw.pick(['wait', 'keep-session']));
  if (entry.ackTimeout === undefined) entry.pollLimit = draw.maybe(0.6, () => (harsh ? '20ms' : '1min'));
  const worker = system.services.find((service) => service.entry.consumes === queue.name);
  if (worker === undefined || entry.nodes === undefined || !draw.chance(0.3) || hasPermissions(system)) return;
  system.services.push({ ...queue, name: 'urgent', entry: { ...entry } });
  worker.entry.consumes = ['urgent', queue.name];
  worker.entry.consumeOrder = draw.pick(['listed', { urgent: 3 }]);
  (system.file.clients as Mapping).editors = { target: 'urgent', timeout: '5s', arrivals: { poisson: '1/s' } };
}
