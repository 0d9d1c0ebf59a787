/**
 * The kind of a protocol definition with reads and writes. It has the clients, the CPU costs and the metric names of a replicated
 * store. Its checks stay its own, since the invariants of stores need a log.
 */
import type { CalledService } from '../../../engine/service-runtime/client.ts';
import { declareSettings, NO_MEMORY } from '../../../engine/service-runtime/declared-settings.ts';
import type { Callable } from '../../../engine/service-runtime/service-kind.ts';
import type { ServiceFormat } from '../../../scenario/service-format.ts';
import type { Kind } from '../../kind.ts';
import { calledAsStore } from '../../replicated-store/install-client.ts';
import type { CustomSpec } from '../definition.ts';
import { installDefinedStore } from './install-store.ts';
import { reasonForPlainCalls } from './plain-calls.ts';
import { type DefinedStore, type DefinedStoreSpec, definedStoreFormat } from './store-format.ts';

/** `plain`: the kind that the definition would have without reads and writes. */
export function definedStoreKind(store: DefinedStore, plain: Kind): Kind {
  const asStore = calledAsStore(({ groups }) => groups as readonly CalledService[]);
  const callable: Callable<DefinedStoreSpec> = {
    ...asStore,
    takesWrites: () => true,
    makesPlainCalls: (spec, client) => reasonForPlainCalls(spec, client, store.sample) !== undefined,
    installClient: (spec, site, context) =>
      callable.makesPlainCalls?.(spec, site.spec) ? undefined : asStore.installClient?.(spec, site, context),
    connect(spec, caller, context) {
      // Only a client that makes plain calls connects.
      const isClient = context.system.topology.nodes[caller.node].role === 'client';
      return (isClient || spec.calls.length > 0 ? plain.callable! : asStore).connect(spec, caller, context);
    },
  };
  const format = definedStoreFormat(store, plain.format as ServiceFormat<CustomSpec>);
  return {
    ...plain,
    callable,
    cpuNodes: undefined,
    settings: [...plain.settings, ...declareSettings<DefinedStoreSpec, keyof CustomSpec>({ asStore: NO_MEMORY })],
    install: (spec: DefinedStoreSpec, context) => installDefinedStore(store, spec, context),
    format: { ...format, kind: { ...format.kind, callable } },
  };
}
