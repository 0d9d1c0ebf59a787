/** The kinds of one-function algorithms, and the settings of a scenario that take them. */
import { evictKind } from './evict.ts';
import type { FunctionName, OneFunctionKind } from './one-function.ts';
import { pickKind } from './pick.ts';
import { scaleKind } from './scale.ts';

export const ONE_FUNCTION_KINDS: Readonly<Record<FunctionName, OneFunctionKind>> = {
  pick: pickKind,
  scale: scaleKind,
  evict: evictKind,
};

/** The kind of algorithm that a path such as `services.web.balancer` names, if any. */
export function kindAtPath(path: string): OneFunctionKind | undefined {
  const [, key] = /^services\.[^.]+\.(\w+)$/.exec(path) ?? [];
  return Object.values(ONE_FUNCTION_KINDS).find((kind) => kind.key === key);
}
