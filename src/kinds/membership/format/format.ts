/** Services of kind `membership` in scenario files. */

import { detectionAlgorithms } from '../../../algorithms/detection/registry.ts';
import { SECOND } from '../../../core/time.ts';
import { DETECTION_METRICS, DETECTION_TIMES } from '../../../measure/detection/detection-metrics.ts';
import type { ServiceFormat } from '../../../scenario/service-format.ts';
import { EVENTS_PER_MESSAGE, prefixed, QUANTILE_NAMES } from '../../../scenario/service-format.ts';
import { membershipKind } from '../kind.ts';
import type { MembershipSpec } from '../membership.ts';
import { compileMembership } from './compile-membership.ts';
import type { MembershipDraft } from './membership-shape.ts';
import { membershipShape } from './membership-shape.ts';
import { membershipMessages } from './messages.ts';
import { printMembership } from './print-membership.ts';

/** What a member knows of another. */
const BYTES_PER_PEER = 150;

/** Heartbeats go to every member. A probe goes to one member and back. */
export const watchRate = ({
  nodes,
  detector,
  options,
}: Pick<MembershipSpec, 'nodes' | 'detector' | 'options'>): number => {
  const algorithm = detectionAlgorithms.get(detector);
  const messages = algorithm?.pairwise ? nodes.length - 1 : 2;
  return (nodes.length * messages * EVENTS_PER_MESSAGE * SECOND) / (algorithm?.rhythm?.(options) ?? SECOND);
};

export const membershipFormat: ServiceFormat<MembershipSpec, MembershipDraft> = {
  kind: membershipKind,
  placeholder: '<members>',
  distinctiveKeys: ['detector'],
  minimal: 'members: {kind: membership, detector: swim}',
  shape: membershipShape,
  compile: compileMembership,
  refusal: membershipMessages.callOfMembers,
  print: printMembership,
  cost: (spec) => ({
    eventsPerSecond: watchRate(spec),
    bytesAtStart: spec.nodes.length * spec.nodes.length * BYTES_PER_PEER,
  }),
  metricNames: ({ name }) =>
    prefixed(`detection.${name}`, [
      ...Object.keys(DETECTION_METRICS),
      ...DETECTION_TIMES.flatMap((times) => prefixed(times, QUANTILE_NAMES)),
    ]),
};
