/** The systems of plug-ins, by name. `service-kinds/custom/register-system.ts` adds them. */
import type { ParameterValues } from '../../core/parameters.ts';
import type { SystemDefinition } from './system.ts';

export const registeredSystems = new Map<string, SystemDefinition>();

/** The system that `--protocol` names, or else the first one among a scenario's services. */
export const chosenSystem = (
  services: readonly { readonly kind: string }[],
  wanted: string | undefined,
): SystemDefinition | undefined =>
  registeredSystems.get(wanted ?? services.find(({ kind }) => registeredSystems.has(kind))?.kind ?? '');

/** The scenario's service of this system, or else the one of another system that `--protocol` replaces. */
export const systemService = <Service extends { readonly kind: string }>(
  services: readonly Service[],
  name: string,
): Service | undefined =>
  services.find(({ kind }) => kind === name) ?? services.find(({ kind }) => registeredSystems.has(kind));

/** The values that the scenario gives to the options of this system. */
export const optionsInScenario = (
  services: readonly { readonly kind: string; readonly options?: unknown }[],
  name: string,
): ParameterValues | undefined => services.find(({ kind }) => kind === name)?.options as ParameterValues | undefined;

/** The digest of each module that `asyncNode` has bundled. */
export const asyncModules: string[] = [];
