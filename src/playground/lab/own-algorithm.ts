/** The reader's own algorithm in a worker. Only the worker that the page has built around its code can run it; the others know its name. */

import { ONE_FUNCTION_KINDS } from '../../algorithms/one-function/kinds.ts';
import type { FunctionName } from '../../algorithms/one-function/one-function.ts';
import { type FileFactory, type OneFunctionFile, registerOneFunction } from '../../algorithms/one-function/source.ts';
import { getOrCreate } from '../../core/get-or-create.ts';
import { ownFactory } from './own-script.ts';

const names = new Map<FunctionName, string>();

/** Calls show that the code returns, also where no event does, as in the warm start of a cache. */
const observed =
  (factory: FileFactory, onCall: () => void): FileFactory =>
  (scope) => {
    const exported = factory(scope);
    if (typeof exported !== 'function') return exported;
    return (...given: unknown[]): unknown => {
      onCall();
      return exported(...given);
    };
  };

/** Registers the algorithm at the first call. Its name is `mine`, unless a plug-in of the page has taken that. */
export const ownAlgorithm = (functionName: FunctionName, log: OneFunctionFile['log'], onCall: () => void): string =>
  getOrCreate(names, functionName, () => {
    const kind = ONE_FUNCTION_KINDS[functionName];
    let name = 'mine';
    for (let n = 2; kind.isRegistered(name); n++) name = `mine-${n}`;
    registerOneFunction({
      name,
      kind,
      factory: Object.assign(observed(ownFactory(), onCall), { metrics: ownFactory().metrics }),
      log,
    });
    return name;
  });
