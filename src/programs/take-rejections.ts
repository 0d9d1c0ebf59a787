/**
 * Finds the unhandled rejections of a guest right after the event that caused them.
 *
 * Node reports them only when its own tick queue runs, which is never during a synchronous simulation, and until then each of them
 * keeps its context in memory. `process._tickCallback` runs that queue now. It is the only way to do so, and is deprecated in the
 * documentation only (DEP0134).
 */

export interface GuestRejection {
  readonly reason: unknown;
  readonly promise: unknown;
  /** The promise was returned earlier, and has got a handler since. */
  readonly isHandled: boolean;
}

const NONE: readonly GuestRejection[] = [];
const host = process as unknown as { emit(event: string, ...args: unknown[]): boolean; _tickCallback(): void };

let taken: GuestRejection[] | undefined;
let isInstalled = false;

/** Keeps the promises of guests from the host's listeners, and from ending the host. */
function interceptEvents(): void {
  isInstalled = true;
  const { emit } = host;
  const isForeign = (promise: unknown): boolean => isTaking && !(promise instanceof Promise);
  host.emit = function (event, ...args) {
    const isHandled = event === 'rejectionHandled';
    const promise = args[isHandled ? 0 : 1];
    if (!(isHandled || event === 'unhandledRejection') || !isForeign(promise)) return emit.call(this, event, ...args);
    taken ??= [];
    taken.push({ reason: args[0], promise, isHandled });
    return true;
  };
}

let isTaking = false;

/** The rejections that have no handler now. Each is returned once. */
export function takeRejections(): readonly GuestRejection[] {
  if (!isInstalled) interceptEvents();
  isTaking = true;
  try {
    host._tickCallback();
  } finally {
    isTaking = false;
  }
  const found = taken ?? NONE;
  taken = undefined;
  return found;
}
