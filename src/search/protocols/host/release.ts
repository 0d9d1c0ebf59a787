/** A process from `asyncNode` holds a context, which a later process can use. One that is never released is collected as garbage. */
export const RELEASE = Symbol('release');

export interface Releasable {
  [RELEASE]?(): void;
}

/** The process keeps its last state, and must get no further input. */
export const releaseProcess = (process: object): void => (process as Releasable)[RELEASE]?.();
