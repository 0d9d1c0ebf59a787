/**
 * Starting and ending nodes and processes. Client machines take no faults: every lever but `boot` leaves them alone.
 *
 * Whatever ends a process takes its timers, its messages in the CPU's queue and its pending syncs with it, so that
 * nothing of one life reaches the next. What differs is what the machine does: without power (`crash`) its unsynced
 * data are lost and its peers hear nothing; after `stop` and `halt` its operating system closes the connections.
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { NodeObservation } from '../kernel/observation.ts';
import type { Trace } from '../kernel/trace.ts';
import { parallelLane, serialLane } from './cpu.ts';
import type { Delivery } from './delivery.ts';
import type { Host } from './host.ts';
import type { MessageObserver } from './network/message-observer.ts';
import type { Network } from './network/network.ts';
import { type ClusterNode, setOpen } from './node.ts';
import { type IncarnationParts, ProcessIncarnation } from './process-incarnation.ts';
import { requireSynchronous } from './require-synchronous.ts';

export interface Lifecycle {
  boot(node: ClusterNode): void;
  crash(node: ClusterNode, torn: boolean): void;
  stop(node: ClusterNode): void;
  restart(node: ClusterNode): void;
  pause(node: ClusterNode): void;
  resume(node: ClusterNode): void;
  /** See `Cluster.switchOff`; the hosts are of this node. */
  switchOff(node: ClusterNode, hosts: readonly Host[]): void;
  switchOn(node: ClusterNode, hosts: readonly Host[]): void;
  /** Fail-stop of one process; the node is down when none is left. */
  halt(host: Host, reason: string): void;
}

export interface LifecycleParts {
  readonly kernel: Kernel;
  readonly trace: Trace;
  readonly network: Network;
  readonly observer: MessageObserver;
  readonly delivery: Delivery;
  readonly life: IncarnationParts;
}

export const isUp = (node: ClusterNode): boolean => node.state === 'running' || node.state === 'paused';

export const switchedOff = ({ hosts }: ClusterNode): boolean => hosts.length > 0 && hosts.every(({ off }) => off);

/** Nothing but daemons is to run there. */
const standsBy = ({ hosts }: ClusterNode): boolean =>
  hosts.length > 0 && hosts.every(({ off, process }) => off || process.daemon === true);

/** Its own speed times all slow-downs, 0 while paused. */
export function cpuSpeed(node: ClusterNode): number {
  let { speed } = node;
  for (const { factor } of node.slowdowns) speed *= factor;
  return node.state === 'paused' ? 0 : speed;
}

export function createLifecycle(parts: LifecycleParts): Lifecycle {
  const { kernel, trace, network, observer, delivery } = parts;
  const drain = kernel.register((_a, _b, node) => goOn(node as ClusterNode), {
    name: 'end of a pause',
    node: (node) => node,
  });

  /** The node whose processes are being started. */
  let starting: ClusterNode | undefined;

  /** `hosts`: whom it concerns, if others on the node go on. */
  function publish(
    node: ClusterNode,
    change: NodeObservation['change'],
    hosts?: readonly Host[],
    detail?: string,
  ): void {
    trace.publish({
      kind: 'node',
      time: kernel.now,
      node: node.plan.id,
      change,
      ...(hosts === undefined ? {} : { processes: hosts.map(({ id }) => id) }),
      ...(detail === undefined ? {} : { detail }),
    });
  }

  /** A process may give up as soon as it starts; that takes the node down if it was the last one, not the first. */
  function startHosts(node: ClusterNode, hosts: readonly Host[]): void {
    starting = node;
    for (const host of hosts) startHost(host);
    starting = undefined;
    if (hosts.length > 0) goDownIfEmpty(node);
  }

  function startHost(host: Host): void {
    host.due = false;
    const life = new ProcessIncarnation(parts.life, host);
    host.life = life;
    const instance = host.process.create(life);
    // It may have halted while it was being made.
    if (!life.alive) return;
    requireSynchronous(instance, host.process.name);
    life.instance = instance;
    instance.start(host.node.disk.recover(host.log));
  }

  function goDownIfEmpty(node: ClusterNode): void {
    if (node === starting || !isUp(node) || node.hosts.some(({ alive }) => alive)) return;
    node.state = 'down';
    setOpen(node, false);
    node.cpu?.setPower(false);
  }

  /** After a pause. */
  function goOn(node: ClusterNode): void {
    if (!node.open) delivery.drain(node);
    if (node.open)
      startHosts(
        node,
        node.hosts.filter(({ due }) => due),
      );
  }

  function powerUp(node: ClusterNode): void {
    if (node.wipeAtRestart) {
      node.wipeAtRestart = false;
      node.disk.wipe();
      publish(node, 'wipe');
    }
    node.state = 'running';
    setOpen(node, true);
    node.cpu?.setPower(!standsBy(node));
    node.cpu?.setSpeed(cpuSpeed(node));
  }

  /** Returns the processes that were alive. */
  function endHosts(node: ClusterNode, hosts: readonly Host[]): Host[] {
    const ended = hosts.filter((host) => host.alive);
    for (const host of ended) {
      host.life?.end();
      host.life = undefined;
      const lost = (_owner: number, _from: number, payload: unknown): void => {
        if (typeof payload !== 'symbol') observer.dropped(host.id, payload, 'lost in the crash');
      };
      for (const lane of [serialLane(host.id), parallelLane(host.id)]) node.cpu?.clearLane(lane, lost);
      host.process.ended?.();
    }
    delivery.forgetHeld(node);
    return ended;
  }

  function powerDown(node: ClusterNode, state: 'down' | 'stopped' | 'crashed'): void {
    const ended = endHosts(node, node.hosts);
    for (const host of node.hosts) host.due = false;
    node.state = state;
    setOpen(node, false);
    node.cpu?.setPower(false);
    for (const host of ended) network.ended(host, state === 'crashed');
  }

  return {
    boot(node) {
      if (node.state !== 'down' || switchedOff(node)) return;
      powerUp(node);
      publish(node, 'start');
      startHosts(
        node,
        node.hosts.filter(({ off }) => !off),
      );
    },
    crash(node, torn) {
      if (node.plan.role === 'client' || node.state === 'crashed') return;
      if (switchedOff(node)) {
        // Nothing runs there that could notice, but it cannot be switched on until it is repaired.
        node.state = 'crashed';
        return;
      }
      publish(node, 'crash');
      powerDown(node, 'crashed');
      node.disk.crash(torn);
    },
    stop(node) {
      if (node.plan.role !== 'client' && node.state === 'down' && switchedOff(node)) node.state = 'stopped';
      if (node.plan.role === 'client' || !isUp(node)) return;
      publish(node, 'stop');
      powerDown(node, 'stopped');
      node.disk.flush();
    },
    restart(node) {
      if (node.plan.role === 'client' || node.state === 'paused') return;
      if (switchedOff(node)) {
        // It has been repaired: from now on it can be switched on.
        node.state = 'down';
        return;
      }
      const absent = node.hosts.filter((host) => !host.alive && !host.off);
      if (node.state !== 'running') {
        powerUp(node);
        publish(node, 'restart');
      } else if (absent.length > 0) publish(node, 'restart', absent);
      startHosts(node, absent);
    },
    pause(node) {
      if (node.plan.role === 'client' || node.state !== 'running') return;
      node.state = 'paused';
      setOpen(node, false);
      node.cpu?.setSpeed(0);
      publish(node, 'pause');
    },
    resume(node) {
      if (node.state !== 'paused') return;
      node.state = 'running';
      node.cpu?.setSpeed(cpuSpeed(node));
      kernel.after(0, drain, node.plan.id, 0, node);
      publish(node, 'resume');
    },
    switchOff(node, hosts) {
      for (const host of hosts) {
        host.off = true;
        host.due = false;
      }
      if (!isUp(node)) {
        // Not booted yet: it has no power to begin with.
        if (switchedOff(node)) node.cpu?.setPower(false);
        return;
      }
      if (switchedOff(node)) {
        publish(node, 'stop');
        powerDown(node, 'down');
        node.disk.flush();
        return;
      }
      for (const host of endHosts(node, hosts)) {
        node.disk.release(host.log);
        network.ended(host, false);
      }
      if (standsBy(node)) node.cpu?.setPower(false);
    },
    switchOn(node, hosts) {
      const idle = isUp(node) && standsBy(node);
      for (const host of hosts) host.off = false;
      if (idle) node.cpu?.setPower(true);
      // It comes back, with them, when the machine is repaired.
      if (node.state === 'crashed' || node.state === 'stopped') return;
      if (node.state === 'down') {
        powerUp(node);
        publish(node, 'start');
      }
      const absent = hosts.filter(({ alive }) => !alive);
      if (node.state === 'running') startHosts(node, absent);
      else for (const host of absent) host.due = true;
    },
    halt(host, reason) {
      const { node } = host;
      endHosts(node, [host]);
      node.disk.release(host.log);
      publish(node, 'halt', [host], `${host.process.name}: ${reason}`);
      goDownIfEmpty(node);
      network.ended(host, false);
    },
  };
}
