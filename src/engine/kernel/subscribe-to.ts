/** Subscriptions to the observations of one service. With a thousand shards, each observation would otherwise call a thousand watchers. */

import { getOrCreate } from '../../core/get-or-create.ts';
import type { ObservationOf } from './observation.ts';
import type { Trace } from './trace.ts';

type KindWithService = 'process' | 'protocol' | 'apply' | 'operation' | 'server-write';
type Watcher = (observation: ObservationOf<KindWithService>) => void;

/** By trace, kind and service. */
const watchers = new WeakMap<object, Map<KindWithService, Map<string, Watcher[]>>>();

/** All such watchers of a kind are called at the place of the first one among its subscribers. */
export function subscribeTo<Kind extends KindWithService>(
  trace: Pick<Trace, 'subscribe'>,
  service: string,
  kind: Kind,
  watcher: (observation: ObservationOf<Kind>) => void,
): void {
  const byKind = watchers.get(trace) ?? new Map<KindWithService, Map<string, Watcher[]>>();
  watchers.set(trace, byKind);
  const byService = getOrCreate(byKind, kind, () => {
    const lists = new Map<string, Watcher[]>();
    trace.subscribe<KindWithService>(kind, (observation) => {
      const list = lists.get(observation.service);
      if (list !== undefined) for (let i = 0; i < list.length; i++) list[i](observation);
    });
    return lists;
  });
  getOrCreate(byService, service, (): Watcher[] => []).push(watcher as Watcher);
}
