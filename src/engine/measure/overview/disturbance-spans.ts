/** The faults and changes of a run as the spans of its overview, each with the label of its source. */

import { type Micros, toSeconds } from '../../../core/time.ts';
import type { FaultSource } from '../causes/fault-sources.ts';
import type { DrawnChange } from '../changes/draw-changes.ts';
import type { FaultRecord } from '../incidents/fault-log.ts';
import type { Period } from '../measured-requests.ts';
import type { DegradedServer, ServerMark } from './degraded-servers.ts';
import type { DisturbanceSpan, LossBurst } from './overview-result.ts';

/** What acted on a service, in the words of the attribution of losses. */
export interface ServiceDisturbance extends Period, Pick<FaultSource, 'kind' | 'description'> {
  readonly service?: string;
}

/** What a simulation knows of its disturbances beyond their observations. */
export interface DisturbanceContext {
  /** By the id of an active fault. */
  markOf(fault: number): ServerMark | undefined;
  /** The label that the causes have for the source of a fault, by its id, or for that of another disturbance. */
  labelOfFault(fault: number): string | undefined;
  labelOf(disturbance: Omit<ServiceDisturbance, 'end'>): string | undefined;
  /** At the end of the run: what is not in the trace, such as a step of the traffic or a bad configuration. */
  untraced(): { readonly spans: readonly DisturbanceSpan[]; readonly degradations: readonly DegradedServer[] };
}

export interface KnownDisturbances {
  readonly faults: readonly FaultRecord[];
  readonly changes: readonly DrawnChange[];
  /** Admin operations and revocations. */
  readonly operations: readonly ServiceDisturbance[];
  /** Those of external services. */
  readonly outages: readonly ServiceDisturbance[];
  readonly bursts: readonly LossBurst[];
  /** Those that have a `service` are the bad versions of its releases. */
  readonly degradations: readonly DegradedServer[];
}

/** A step of a release acts for as long as the servers that it gave a bad version run that. */
function endOfStep({ origin, startSeconds, endSeconds }: DrawnChange, degradations: readonly DegradedServer[]): number {
  if (origin.kind !== 'release') return endSeconds;
  return degradations
    .filter(
      ({ service, start }) =>
        service === origin.service && toSeconds(start) >= startSeconds && toSeconds(start) <= endSeconds,
    )
    .reduce((latest, { end }) => Math.max(latest, toSeconds(end)), endSeconds);
}

/** In the order of their starts. */
export function disturbanceSpans(
  { faults, changes, operations, outages, bursts, degradations }: KnownDisturbances,
  { labelOf, labelOfFault, untraced }: DisturbanceContext,
  period: Period,
): DisturbanceSpan[] {
  const spanOf = (name: string, kind: string, start: Micros, end: Micros, source?: string): DisturbanceSpan => ({
    name,
    kind,
    ...(source !== undefined && source !== name && { source }),
    startSeconds: toSeconds(start),
    endSeconds: toSeconds(Math.min(end, period.end)),
  });
  const known = [
    ...faults.map(({ id, description, title, kind, category, start, end }) => ({
      ...spanOf(description, kind, start, end, labelOfFault(id)),
      ...(title !== undefined && { title }),
      ...(category !== undefined && { category }),
    })),
    ...changes.map((change) => ({
      ...spanOf(change.origin.description, 'change', 0, 0, labelOf(change.origin)),
      startSeconds: change.startSeconds,
      endSeconds: endOfStep(change, degradations),
    })),
    ...operations.map((each) => spanOf(each.description, 'change', each.start, each.end, labelOf(each))),
    ...outages.map((each) => spanOf(each.description, each.kind, each.start, each.end, labelOf(each))),
    ...untraced().spans,
  ];
  // Any other source, such as the action of a repair rule, is shown for as long as it lost requests.
  const names = new Set(known.flatMap(({ name, source = name }) => [name, source]));
  const others = bursts.flatMap(({ source, startSeconds, endSeconds }) => {
    const isShown =
      source === undefined ||
      names.has(source) ||
      changes.some((change) => change.startSeconds <= startSeconds && startSeconds <= change.endSeconds);
    return isShown ? [] : { name: source, kind: 'change', startSeconds, endSeconds };
  });
  return [...known, ...others].sort((a, b) => a.startSeconds - b.startSeconds);
}
