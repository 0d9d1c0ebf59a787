/** What members of a group take each other for. */
import type { News } from '../../../algorithms/detection/swim/messages.ts';
import { listed } from '../../../core/list-text.ts';
import type { Micros } from '../../../core/time.ts';
import type { MessageObservation, NodeId, SuspicionObservation } from '../../../engine/kernel/observation.ts';
import {
  describeSuspicion,
  nameOf,
  processNames,
  type RecordedRun,
} from '../../../search/hunt/explain/recorded-run.ts';
import { formatInstant, type TraceLine } from '../../../search/hunt/explain/trace-line.ts';

export function tellSuspicions(run: RecordedRun): TraceLine[] {
  const who = processNames(run);
  const arrivals = new Map<NodeId, MessageObservation>();
  /** The gossip about the member that arrived at that instant, with its incarnation numbers. */
  const causeOf = ({ time, by, node }: SuspicionObservation): string => {
    const arrival = arrivals.get(by);
    if (arrival?.time !== time) return '';
    const { news = [], members = [] } = arrival.message as { news?: readonly News[]; members?: readonly News[] };
    const said = [...news, ...members]
      .filter(({ member }) => who(member) === nameOf(run, node))
      .map(({ state, incarnation }) => `${state} in incarnation ${incarnation}`);
    return said.length === 0 ? '' : `, since ${nameOf(run, arrival.fromNode)} says that it is ${listed(said)}`;
  };
  /** When each suspicion that still lasts began, by observer and member. */
  const suspicions = new Map<string, Micros>();
  const endedBy = ({ time, by, node, change }: SuspicionObservation): string => {
    const since = suspicions.get(`${by}/${node}`);
    if (change === 'suspected') suspicions.set(`${by}/${node}`, time);
    else suspicions.delete(`${by}/${node}`);
    if (since === undefined) return '';
    return `; this ends its suspicion, which began at ${formatInstant(since)}`;
  };
  return run.observations.flatMap((about): TraceLine[] => {
    if (about.kind === 'message' && about.type === 'deliver') arrivals.set(about.toNode, about);
    if (about.kind !== 'suspicion') return [];
    const text = describeSuspicion(run, about) + causeOf(about) + endedBy(about);
    return [
      { time: about.time, about, node: about.by, subject: 'election', text, routine: about.change === 'suspected' },
    ];
  });
}
