/**
 * Determines the voters of a slot: those of the last configuration chosen at least α slots earlier (Lamport, Malkhi &
 * Zhou, Reconfiguring a State Machine, 2010, §2). The checker computes this independently, from the configurations and
 * reserved slots that replicas report.
 */
import type { ProcessId } from '../../algorithms/environment.ts';
import { getOrCreate } from '../../core/get-or-create.ts';
import type { NodeId } from '../kernel/observation.ts';
import type { Trace } from '../kernel/trace.ts';
import type { InvariantContext } from './invariant.ts';

export interface SlotVoters {
  readonly voters: readonly ProcessId[];
  /** How many votes must accept a value for it to be chosen. */
  readonly quorum: number;
  /** The total votes of a subset of `voters`. */
  votesOf(voters: readonly ProcessId[]): number;
}

interface VoterChange {
  readonly slot: number;
  readonly reserved: number;
  readonly voters: readonly ProcessId[];
}

/** The returned function gives undefined for a service whose slot rule is unknown. */
export function watchSlotVoters(
  trace: Pick<Trace, 'subscribe'>,
  { service: serviceOf }: Pick<InvariantContext, 'service'>,
): (service: string, slot: number) => SlotVoters | undefined {
  const changes = new Map<string, VoterChange[]>();
  const processes = new Map<string, Map<ProcessId, NodeId>>();
  /** By service, until another process is heard of. */
  const first = new Map<string, readonly ProcessId[]>();
  trace.subscribe('protocol', ({ service, process, node, event }) => {
    const known = getOrCreate(processes, service, (): Map<ProcessId, NodeId> => new Map());
    if (!known.has(process)) {
      known.set(process, node);
      first.delete(service);
    }
    if (event.type !== 'membership' || event.index === 0) return;
    const changed = getOrCreate(changes, service, (): VoterChange[] => []);
    if (changed.some(({ slot }) => slot === event.index)) return;
    changed.push({ slot: event.index, reserved: event.reserved ?? 0, voters: event.membership.voters });
    changed.sort((a, b) => a.slot - b.slot);
  });
  const firstVoters = (service: string): ProcessId[] => {
    const nodes = serviceOf(service)?.voters ?? [];
    return [...(processes.get(service) ?? [])].filter(([, node]) => nodes.includes(node)).map(([process]) => process);
  };
  return (service, slot) => {
    const rule = serviceOf(service)?.slotRule;
    if (rule === undefined) return undefined;
    const last = changes.get(service)?.findLast((change) => change.slot + rule.alpha <= slot && change.reserved < slot);
    const voters = last?.voters ?? getOrCreate(first, service, () => firstVoters(service));
    const votesOn = serviceOf(service)?.votes ?? (() => 1);
    const votesOf = (some: readonly ProcessId[]): number =>
      some.reduce((sum, process) => sum + votesOn(processes.get(service)?.get(process) ?? -1), 0);
    return { voters, quorum: rule.quorum(votesOf(voters)), votesOf };
  };
}
