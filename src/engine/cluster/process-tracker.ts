/** The one answer to whether a service runs on a node, which it may share with other services. */

import type { Kernel } from '../kernel/kernel.ts';
import type { ProcessObservation, ProcessState } from '../kernel/observations/process-state.ts';
import type { Trace } from '../kernel/trace.ts';
import type { Host } from './host.ts';
import type { ClusterNode } from './node.ts';

type Change = ProcessObservation['change'] | 'switch-off';

/** A service in any other state is unaffected: a pause does not revive a halted process, and a crash does not hit one that is off. */
const OUTCOMES: Readonly<Record<Change, readonly ProcessState[]>> = {
  start: ['running'],
  // A service that was switched off on a failed machine counts as down until the repair.
  restart: ['running', 'off'],
  pause: ['paused'],
  resume: ['running'],
  crash: ['down'],
  stop: ['down'],
  halt: ['down'],
  'switch-off': ['off'],
};

/** `machine` replaces the state of a node that is about to go down. A service without a process on the node has the machine's state. */
export function processStateOn(node: ClusterNode, service: string, machine = node.state): ProcessState {
  const prefix = `${service}/`;
  const own = node.hosts.filter(({ process }) => process.service === service || process.service.startsWith(prefix));
  if (own.length > 0 && own.every(({ off }) => off)) return 'off';
  if (own.some(({ off, hasHalted }) => hasHalted && !off)) return 'down';
  return machine === 'running' || machine === 'paused' ? machine : 'down';
}

/** Tells observers what a change of these processes means for their services. */
export function publishProcessStates(
  { kernel, trace }: { readonly kernel: Kernel; readonly trace: Trace },
  node: ClusterNode,
  change: Change,
  hosts: readonly Host[] = node.hosts,
): void {
  if (!trace.wants('process')) return;
  const services = new Set<string>();
  for (const { process } of hosts) services.add(process.service).add(process.service.split('/')[0]);
  for (const service of services) {
    const state = processStateOn(node, service, change === 'crash' || change === 'stop' ? 'down' : node.state);
    if (!OUTCOMES[change].includes(state)) continue;
    trace.publish({
      kind: 'process',
      time: kernel.now,
      service,
      node: node.plan.id,
      state,
      change: state === 'off' || change === 'switch-off' ? 'stop' : change,
    });
  }
}
