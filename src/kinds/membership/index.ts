import type { Kind } from '../kind.ts';
import { membershipFormat } from './format/format.ts';
import { membershipKind } from './kind.ts';
import type { MembershipSpec } from './membership.ts';

declare module '../../services/service.ts' {
  interface ServiceSpecs {
    membership: MembershipSpec;
  }
}

export const membership: Kind = { ...membershipKind, format: membershipFormat };
