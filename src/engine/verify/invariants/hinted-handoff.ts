/**
 * Liveness of hinted handoff: after the faults, every acknowledged write reaches all replicas of its key, without
 * anti-entropy. A write is exempt if its coordinator went down before its hints were sure to be on disk. Nothing is required
 * while a fault lasts, after a disk was lost, or if hints may have expired.
 */

import type { Micros } from '../../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import { type EffectSet, hasAnyEffect } from '../../kernel/observations/fault-effects.ts';
import { hasEnded, watchProcesses } from '../../kernel/observations/process-state.ts';
import type { Trace } from '../../kernel/trace.ts';
import type { CheckedService } from '../checked-service.ts';
import type { Invariant, InvariantContext } from '../invariant.ts';
import { describeWrite, type HandledWrite } from '../key-history.ts';

/** After one of these faults, a coordinator may take any time to store its hints. */
const STALLS: EffectSet = { processes: ['paused'], cpu: ['slowed'], disk: ['slowed', 'full'], clock: ['drifting'] };

export const hintedHandoff: Invariant = {
  name: 'hinted-handoff',
  statement: 'After the faults have healed, hints bring each acknowledged write to all replicas of its key.',
  source: 'DeCandia et al., Dynamo, SOSP 2007, §4.6',
  cost: 'logs',
  appliesTo: ({ services, verify }) =>
    verify.liveness !== undefined && services.some(({ keys }) => keys?.hintedWithin !== undefined),
  watch(trace, context) {
    const { services, verify } = context.system;
    const { after = 0, within = 0 } = verify.liveness ?? {};
    const undelivered = services.flatMap((service) => watchStore(trace, service, after, after + within, context) ?? []);
    context.waitFor(() => undelivered.some((find) => find() !== undefined));
    return (end) => {
      const problems = end < after + within ? [] : undelivered.flatMap((find) => find() ?? []);
      for (const { text, key } of problems) context.report(end, text, { keys: [key] });
    };
  },
};

/** Returns a function that describes one write which has not been delivered yet. */
function watchStore(
  trace: Pick<Trace, 'subscribe'>,
  service: CheckedService,
  healed: Micros,
  deadline: Micros,
  { keyHistory, nodeName }: InvariantContext,
): (() => { readonly text: string; readonly key: string } | undefined) | undefined {
  const { name, keys } = service;
  const { hintedWithin } = keys ?? {};
  if (keys === undefined || hintedWithin === undefined) return undefined;
  const history = keyHistory(service);
  const required = new Map<HandledWrite, { readonly node: NodeId; readonly time: Micros }>();
  const stalled = new Set<NodeId>();
  const faults = new Set<number>();
  history.onAnswer.push((time, node, { write }) => {
    if (write?.acknowledged === history.step && time <= healed) required.set(write, { node, time });
  });
  trace.subscribe('fault', ({ id, phase, effects, nodes }) => {
    if (phase === 'start') faults.add(id);
    else faults.delete(id);
    if (hasAnyEffect(effects, STALLS)) for (const node of nodes) stalled.add(node);
  });
  watchProcesses(trace, name, ({ time, node, state }) => {
    if (!hasEnded(state)) return;
    for (const [write, answer] of required) {
      if (answer.node === node && (stalled.has(node) || time - answer.time < hintedWithin)) required.delete(write);
    }
  });
  return () => {
    if (faults.size > 0 || history.wiped.size > 0) return undefined;
    for (const write of required.keys()) {
      const { key } = write.command;
      const homes = history.recent(key, deadline).includes(write) ? keys.homes(key) : [];
      const home = homes.find((node) => !history.reflects(keys.heldOn(node, key), write));
      if (home !== undefined)
        return { text: `${name}: ${describeWrite(write)} has never reached ${nodeName(home)}`, key };
    }
    return undefined;
  };
}
