import { dependenciesOf } from '../../engine/service-runtime/registry.ts';
import type { SystemSpec } from '../../engine/service-runtime/service-kind.ts';

/** Whether no caller can read from the store. Any script or calling service may. */
export const isWriteOnly = (store: string, { clients, services }: SystemSpec): boolean =>
  clients.every(
    ({ target, kind, mix }) => target !== store || kind === 'probe' || (kind !== 'scripted' && !mix.read),
  ) && services.every((service) => dependenciesOf(service).every(({ target }) => target !== store));
