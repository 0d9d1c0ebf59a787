/** The programs that plug-ins have registered. They need `node:vm`, so everything that runs them is in `programs/`. */

import type { OperationName } from '../../algorithms/client-library/client-library.ts';
import type { ClientFactory } from '../../algorithms/client-library/registry.ts';
import type { ProcessId } from '../../algorithms/environment.ts';
import { addToRegistry } from '../../core/add-to-registry.ts';
import type { Parameters } from '../../core/parameters.ts';
import type { ServiceHunt } from '../../hunt/kind-hunt.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { Service } from '../../services/service.ts';
import type { InstallContext } from '../../services/service-kind.ts';
import type { ProgramSpec } from './program-spec.ts';

/** An installed program, as its callers see it. */
export interface ProgramGroup {
  readonly name: string;
  readonly processes: readonly ProcessId[];
  processOn(node: NodeId): ProcessId;
  readonly createClient: ClientFactory;
}

export interface RegisteredProgram {
  readonly name: string;
  readonly summary: string;
  readonly options: Parameters;
  readonly hunt: ServiceHunt;
  /** The operations that its adapter can perform. */
  readonly operations: readonly OperationName[];
  /** See `ProgramSpec.code`. */
  readonly code: string;
  install(spec: ProgramSpec, context: InstallContext): Service<ProgramGroup>;
}

const registry = new Map<string, RegisteredProgram>();

export const programs: ReadonlyMap<string, RegisteredProgram> = registry;

/** Throws if the name is taken. */
export function addProgram(program: RegisteredProgram): void {
  addToRegistry(registry, program, { called: 'a program', needs: [] });
}

/** RangeError if no plug-in has registered it. */
export function programNamed(name: string): RegisteredProgram {
  const found = registry.get(name);
  if (found === undefined) throw new RangeError(`no plug-in has registered the program ${name}`);
  return found;
}
