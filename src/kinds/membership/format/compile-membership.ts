/** Groups of members with their machines found. */

import { type DraftOf, type ServiceContext, serviceNodes } from '../../../scenario/compile/service-context.ts';
import type { MembershipSpec } from '../membership.ts';
import type { MembershipDraft } from './membership-shape.ts';

export const compileMembership = (
  { name, key, draft }: DraftOf<MembershipDraft>,
  { places, reporter }: ServiceContext,
): MembershipSpec => {
  const { detector, transport, messageCost } = draft;
  return {
    kind: 'membership',
    name,
    nodes: serviceNodes(name, key, draft.nodes, places, reporter),
    detector: detector.name,
    options: detector.options,
    transport,
    messageCost,
  };
};
