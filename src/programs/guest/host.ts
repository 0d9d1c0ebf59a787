/** The simulator, as the guest runtime sees it. The build wraps the runtime in a function with the parameter `__host`. */
import type { SystemCalls } from '../system-calls.ts';

declare const __host: SystemCalls;

export const host: SystemCalls = __host;

/** A module of the real Node, with its type. */
export const hostModule = <Module>(name: string): Module => host.builtin(name) as Module;

/** Any function of the program. */
// biome-ignore lint/suspicious/noExplicitAny: Node's callbacks take arguments of any type.
export type Callback = (...args: any[]) => unknown;

export const loading = <Loaded>(load: () => Loaded): Loaded => (host.loading ? host.loading(load) : load());

/** A module whose private variables belong to one process adds the function that resets them. */
export const resets: (() => void)[] = [];
