/** Groups of members with their machines found. */
import type { MembershipSpec } from '../../../services/membership/membership.ts';
import { type DraftOf, type ServiceContext, serviceNodes } from '../../compile/service-context.ts';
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
