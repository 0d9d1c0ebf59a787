/** Messages in a Perfetto trace: a short slice at each end, joined by a flow arrow, or an instant where the message is dropped. */
import type { MessageObservation } from '../../kernel/observation.ts';
import { createMessageLanes, MESSAGE_LENGTH, type TraceEvent } from './slices.ts';
import { pidOf, type Tracks } from './tracks.ts';

export function createMessageEvents(tracks: Tracks): (observation: MessageObservation, ts: number) => TraceEvent[] {
  /** The ids of the messages whose arrows have begun and not ended. */
  const inFlight = new Set<number>();
  const laneOf = createMessageLanes();
  return (observation, ts) => {
    const { type, id, from, to, bytes, reason } = observation;
    const { kind } = observation.message;
    const node = type === 'send' ? observation.fromNode : observation.toNode;
    const { tid, label } = laneOf(node, ts);
    const place = { pid: pidOf(node), tid };
    const events = tracks.nameThread(node, tid, label);
    if (type === 'drop') {
      inFlight.delete(id);
      const args = { from, to, bytes, reason };
      return [...events, { ph: 'i', s: 't', ...place, name: `dropped ${kind}`, cat: 'message', ts, args }];
    }
    const args = { id, from, to, bytes };
    const arrow = { ...place, cat: 'message', name: kind, id, ts };
    events.push({ ph: 'X', ...place, name: `${type} ${kind}`, cat: 'message', ts, dur: MESSAGE_LENGTH, args });
    if (type === 'send') {
      inFlight.add(id);
      events.push({ ph: 's', ...arrow });
    } else if (inFlight.delete(id)) {
      events.push({ ph: 'f', bp: 'e', ...arrow });
    }
    return events;
  };
}
