/** What a process from `asyncNode` has besides its handlers. */
export const RELEASE = Symbol('release');
export const IS_STARTING = Symbol('is starting');

export interface AsyncMembers {
  /** Its async `start` has not ended. */
  [IS_STARTING]?: boolean;
  /** Leaves its context to a later process. One that is never released is collected as garbage. */
  [RELEASE]?(): void;
}

/** The process keeps its last state, and must get no further input. */
export const releaseProcess = (process: object): void => (process as AsyncMembers)[RELEASE]?.();
