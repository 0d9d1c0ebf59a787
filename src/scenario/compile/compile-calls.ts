/** Compiles and checks the key `calls` of a service of any kind. */

import type { CallSpec } from '../../engine/service-runtime/egress.ts';
import type { CallDraft } from '../format/call-shape.ts';
import { messages } from '../messages.ts';
import type { Reporter } from '../problems/reporter.ts';
import { refusalOf, type ServiceDraft } from '../service-format.ts';
import { formatOf } from '../service-formats.ts';
import { entryOf, type ScalarNode } from '../yaml/tree.ts';
import { compileCallPolicy } from './compile-call-policy.ts';
import { mixOf } from './compile-endpoints.ts';
import { type DraftOf, findService, type ServiceContext } from './service-context.ts';

/** Leaves out the calls whose target is unknown. `writable`: the services that take writes although they are not keyed. */
export function compileCalls(
  calls: readonly CallDraft[],
  { formats, reporter }: ServiceContext,
  writable?: ReadonlySet<string>,
): CallSpec[] {
  return calls.flatMap(({ value: draft, node }) => {
    const target = findService(draft.target, [...formats.keys()], reporter);
    const format = formats.get(target ?? '') ?? undefined;
    const policy = compileCallPolicy(draft, 'call', format?.kind.name ?? null, node, reporter);
    if (target === undefined) return [];
    const refusal = format && refusalOf(format, target, 'service');
    const { share, write, parallel, required, hedge, count = 1, waitFor, onEndpoint, choice, isFallback } = draft;
    const takesWrites = format === undefined || format.kind.callable?.keyed === true || writable?.has(target) === true;
    const inheritsWrite = isFallback === true && (node.type !== 'map' || entryOf(node, 'write') === undefined);
    const enqueues = format?.kind.isConsumed === true;
    if (draft.async?.value && format !== undefined && !enqueues)
      reporter.report(draft.async.node.key ?? draft.async.node, messages.asyncWithoutQueue(target));
    if (refusal !== undefined) reporter.report(draft.target[0], refusal);
    else if (write.value && !takesWrites && !enqueues && !inheritsWrite && format !== undefined)
      reporter.report(write.node.key ?? write.node, messages.nothingToWrite(target, format.kind.name));
    if (hedge !== undefined && (enqueues || (write.value && format?.kind.callable?.keyed)))
      reporter.report(hedge.node.key ?? hedge.node, messages.hedgedWrite(target));
    if (waitFor !== undefined && waitFor.value > count)
      reporter.report(waitFor.node, messages.waitsForMore(waitFor.value, count));
    return {
      target,
      share,
      write: write.value && takesWrites,
      parallel,
      required,
      ...policy,
      ...(onEndpoint !== undefined && { onEndpoint }),
      ...(draft.endpoint && { endpoints: mixOf(draft.endpoint) }),
      ...(draft.correlated && { correlated: true as const }),
      ...(choice && { choice }),
      ...(count > 1 && { fanOut: { count, waitFor: waitFor?.value ?? count } }),
      ...(isFallback && { isFallback }),
      ...(draft.holdConnection?.value && { holdConnection: true as const }),
      ...(draft.dns && { dns: draft.dns.value }),
      ...(draft.proxy && { proxy: draft.proxy.value }),
    };
  });
}

const targetsOf = ({ value }: CallDraft): readonly ScalarNode[] => value.target.slice(0, 1);

export const allCallDrafts = (draft: ServiceDraft): CallDraft[] => [
  ...(draft.calls ?? []),
  ...(formatOf(draft).readinessCalls?.(draft) ?? []),
];

/** The places at which a service names other services. */
export const referencesOf = (draft: ServiceDraft): readonly ScalarNode[] => [
  ...allCallDrafts(draft).flatMap(targetsOf),
  ...(formatOf(draft).references?.(draft) ?? []),
];

/** A request to services that call each other in a cycle would never end. Reports each cycle once, at the call that closes it. */
export function checkCallCycles(drafts: readonly DraftOf<ServiceDraft>[], reporter: Reporter): void {
  const calls = new Map(drafts.map(({ name, draft }) => [name, draft.calls]));
  const done = new Set<string>();
  const path: string[] = [];
  const visit = (name: string): void => {
    path.push(name);
    for (const call of calls.get(name) ?? []) {
      for (const target of targetsOf(call)) {
        const at = path.indexOf(target.text);
        if (target.text === name && call.selfCall) reporter.report(target, call.selfCall(name));
        else if (at >= 0) reporter.report(target, messages.callCycle([...path.slice(at), target.text]));
        else if (!done.has(target.text)) visit(target.text);
      }
    }
    path.pop();
    done.add(name);
  };
  for (const { name } of drafts) if (!done.has(name)) visit(name);
}
