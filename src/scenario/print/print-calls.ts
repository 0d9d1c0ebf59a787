/** Prints the key `calls` of a service of any kind. */

import type { CallSpec } from '../../services/egress.ts';
import { standardCallPolicy } from '../compile/compile-call-policy.ts';
import { printCallPolicy, type ServiceKinds } from './print-call-policy.ts';
import { printQuantity } from './print-quantity.ts';
import { printText } from './print-text.ts';
import { differing, type Mapping, mapping, type Written } from './yaml-layout.ts';

const printCall = (call: CallSpec, kinds: ServiceKinds): Mapping =>
  mapping(
    ['target', printText(call.target)],
    ['share', differing(call.share, 1, (share) => printQuantity('share', share))],
    ['write', differing(call.write, false, String)],
    ['parallel', differing(call.parallel, false, String)],
    ['required', differing(call.required, true, String)],
    ...printCallPolicy(call, standardCallPolicy(), kinds.get(call.target)),
  );

/** Undefined without calls. */
export const printCalls = (calls: readonly CallSpec[], kinds: ServiceKinds): Written | undefined =>
  calls.length === 0 ? undefined : { rows: calls.map((call) => printCall(call, kinds)) };
