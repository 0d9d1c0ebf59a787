/** Puts the machines of a topology on a kernel. */
import type { ProcessId } from '../algorithms/environment.ts';
import { createDistributionCache } from '../core/distributions/create-draw.ts';
import type { Micros } from '../core/time.ts';
import { type EventHandle, PREFETCH_BATCH } from '../kernel/event-queue.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { NodeId } from '../kernel/observation.ts';
import type { Trace } from '../kernel/trace.ts';
import { ClockBank } from './clock.ts';
import type { Cluster, ComputingPrefetch } from './cluster.ts';
import { CpuBank } from './cpu.ts';
import { Delivery } from './delivery.ts';
import { createDiskModelCache } from './disk/disk-model-cache.ts';
import { Host } from './host.ts';
import { cpuSpeed, createLifecycle, isUp, type Lifecycle, switchedOff } from './lifecycle.ts';
import { MessageObserver } from './network/message-observer.ts';
import { Network } from './network/network.ts';
import type { StreamOptions } from './network/stream.ts';
import { type ClusterNode, createNode } from './node.ts';
import type { IncarnationParts, ProcessIncarnation } from './process-incarnation.ts';
import { Timers } from './timers.ts';
import type { Topology } from './topology.ts';

const nothing = (): void => {};
const itself = (node: NodeId): NodeId => node;

/** `stream` replaces the constants of the stream transport. Node ids must be their positions in the topology. */
export function createCluster(
  kernel: Kernel,
  trace: Trace,
  topology: Topology,
  seed: number,
  stream?: StreamOptions,
): Cluster {
  const hosts: Host[] = [];
  const lives: (ProcessIncarnation | undefined)[] = [];
  const nodes: ClusterNode[] = [];
  const distribution = createDistributionCache();
  const nodeOf = (process: ProcessId): NodeId => hosts[process].plan.id;
  const timers = new Timers();
  const clocks = new ClockBank(topology.nodes.length);
  /** Of jobs that are prefetched: whose they are, and what was submitted with them. */
  const owners = new Int32Array(PREFETCH_BATCH);
  const tokens = new Int32Array(PREFETCH_BATCH);
  const instances: unknown[] = [];
  const handles: EventHandle[] = [];
  const prefetches: ComputingPrefetch[] = [];
  const observer = new MessageObserver(kernel, trace, nodeOf);

  const timer = kernel.register(
    (process, id) => delivery.timer(lives[process] as ProcessIncarnation, id),
    { name: 'timer', node: nodeOf },
    (processes, count) => {
      let sum = 0;
      for (let i = 0; i < count; i++) sum += timers.get(processes[i], 0);
      for (let i = 0; i < count; i++) sum += lives[processes[i]]?.prefetch() ?? 0;
      for (let i = 0; i < count; i++) sum += lives[processes[i]]?.prefetchTimer() ?? 0;
      return sum + network.prefetch(processes, count);
    },
  );
  const cpuDone = kernel.register(
    (node, core) => cpus.finish(node, core),
    { name: 'CPU job done', node: itself },
    (done, all) => {
      let sum = 0;
      for (let i = 0; i < all; i++) sum += cpus.prefetch(done[i]);
      const count = cpus.nextJobs(done, all, owners, tokens);
      for (let i = 0; i < count; i++) instances[i] = lives[owners[i]]?.instance;
      for (let i = 0; i < count; i++) sum += lives[owners[i]]?.prefetchTimer() ?? 0;
      for (const prefetch of prefetches) sum += prefetch(instances, tokens, count);
      return sum + network.prefetchAnswers(owners, count);
    },
  );
  const cpus = new CpuBank(kernel, cpuDone, (process, from, payload) =>
    delivery.worked(lives[process] as ProcessIncarnation, from, payload),
  );
  const delivery: Delivery = new Delivery(observer, timers, cpus);
  const diskDone = kernel.register((node) => nodes[node].disk.complete(), { name: 'disk job done', node: itself });
  const network: Network = new Network({
    kernel,
    topology,
    seed,
    distribution,
    observer,
    endpoints: hosts,
    lives,
    stream,
    receiver: delivery,
  });
  const halt = (host: Host, reason: string): void => lifecycle.halt(host, reason);
  const life: IncarnationParts = { kernel, trace, seed, network, timers, clocks, timer, halt };
  const lifecycle: Lifecycle = createLifecycle({ kernel, trace, network, observer, delivery, life });

  const diskModel = createDiskModelCache(distribution);
  const nodeParts = { kernel, trace, seed, distribution, diskModel, delivery, lives, cpus, clocks, diskDone };
  topology.nodes.forEach((plan, position) => {
    if (plan.id !== position) throw new RangeError(`node ${plan.name} has id ${plan.id} at position ${position}`);
    const node = createNode(nodeParts, plan);
    nodes.push(node);
  });

  const nodeAt = (id: NodeId): ClusterNode => {
    const node = nodes[id];
    if (node === undefined) throw new RangeError(`no node ${id}: there are ${nodes.length}`);
    return node;
  };
  /** Levers on hardware that client machines do not have do nothing there. */
  const serverAt = (id: NodeId): ClusterNode | undefined =>
    nodeAt(id).plan.role === 'client' ? undefined : nodeAt(id);

  function groupByNode(
    processes: readonly ProcessId[],
    act: (node: ClusterNode, hosts: readonly Host[]) => void,
  ): void {
    const chosen = processes.map((process) => hosts[process]);
    for (const node of new Set(chosen.map((host) => host.node))) {
      act(
        node,
        chosen.filter((host) => host.node === node),
      );
    }
  }

  /** `change`: from the time that is left to the time that is to be left. */
  function moveTimers(node: ClusterNode, change: (left: Micros) => Micros): void {
    for (const host of node.hosts) {
      timers.forEach(host.id, (handle) => {
        if (kernel.isPending(handle)) kernel.rearm(handle, change(kernel.timeLeft(handle)));
      });
    }
  }

  return {
    topology,
    addProcess(plan) {
      const host = new Host(hosts.length, plan, nodeAt(plan.node), lives);
      hosts.push(host);
      timers.addProcess(host.id);
      host.node.hosts.push(host);
      return host.id;
    },
    boot: () => nodes.forEach(lifecycle.boot),
    switchOff: (processes) => groupByNode(processes, lifecycle.switchOff),
    switchOn: (processes) => groupByNode(processes, lifecycle.switchOn),
    exchangeCores(id, speed) {
      const node = nodeAt(id);
      node.speed = speed;
      node.cpu?.setSpeed(cpuSpeed(node));
    },
    isSwitchedOff: (id) => switchedOff(nodeAt(id)),
    nodeOf,
    processAt: (process) => lives[process]?.instance,
    connected: (from, to) =>
      isUp(nodeAt(from)) && isUp(nodeAt(to)) && !network.blocked(nodeAt(from).plan, nodeAt(to).plan),
    isCutOff: (from, to) => network.blocked(nodeAt(from).plan, nodeAt(to).plan),
    statistics: (id) => nodeAt(id).cpu?.statistics() ?? { busy: 0, available: 0, queueIntegral: 0, observed: 0 },
    isSaturated: (id) => nodeAt(id).cpu?.isSaturated() ?? false,
    compute(process, work, token) {
      const life = lives[process];
      if (life !== undefined) delivery.compute(life, work, token);
    },
    cancelCompute(process, token) {
      const life = lives[process];
      if (life !== undefined) delivery.cancelCompute(life, token);
    },
    prefetchComputing: (prefetch) => void prefetches.push(prefetch),
    prefetchSending: (from, to, node) =>
      (network.prefetchFlow(from, to) + (lives[to]?.cpu ?? 0) + clocks.rate(node) + cpus.prefetch(node)) | 0,
    prefetchTimers(processes, ids, count) {
      let sum = 0;
      for (let i = 0; i < count; i++) handles[i] = timers.get(processes[i], ids[i]);
      for (let i = 0; i < count; i++) sum += kernel.prefetchHandle(handles[i]);
      return sum;
    },
    lateMessages: () => network.late(),

    isUp: (id) => isUp(nodeAt(id)),
    isRunning: (id) => nodeAt(id).state === 'running',
    crash: (id, options) => lifecycle.crash(nodeAt(id), options?.torn ?? false),
    stop: (id) => lifecycle.stop(nodeAt(id)),
    restart: (id) => lifecycle.restart(nodeAt(id)),
    pause: (id) => lifecycle.pause(nodeAt(id)),
    resume: (id) => lifecycle.resume(nodeAt(id)),
    slowCpu(id, factor) {
      const node = serverAt(id);
      if (node === undefined) return nothing;
      const slowdown = { factor };
      node.slowdowns.push(slowdown);
      node.cpu?.setSpeed(cpuSpeed(node));
      return () => {
        const at = node.slowdowns.indexOf(slowdown);
        if (at < 0) return;
        node.slowdowns.splice(at, 1);
        node.cpu?.setSpeed(cpuSpeed(node));
      };
    },
    faultDisk: (id, fault) => serverAt(id)?.disk.fault(fault) ?? nothing,
    slowNextSync: (id, limit) => nodeAt(id).disk.slowNextSync(limit),
    rotDisk: (id, record) => serverAt(id)?.disk.rot(record),
    wipeDisk(id) {
      const node = serverAt(id);
      if (node !== undefined) node.wipeAtRestart = true;
    },
    driftClock(id, ppm) {
      const node = serverAt(id);
      if (node === undefined) return nothing;
      const drift = node.clock.drift(kernel.machineNow, ppm);
      const stretchBy = (factor: number): void => moveTimers(node, (left) => Math.ceil(left * factor));
      stretchBy(drift.stretch);
      return () => stretchBy(drift.undo(kernel.machineNow));
    },
    rushClock(id, by) {
      const node = serverAt(id);
      if (node === undefined) return;
      const gained = node.clock.rush(by);
      moveTimers(node, (left) => left - gained);
    },
    jumpClock: (id, by) => serverAt(id)?.clock.jump(by),
    impair: (impairment) => network.impair(impairment),
    resetConnections: (one, other) => network.reset(new Set(one), new Set(other)),
  };
}
