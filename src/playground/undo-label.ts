/** The verb on the button that ends a fault, by the kind of the fault. */
const VERBS: ReadonlyMap<string, string> = new Map([
  ['crash', 'Restart'],
  ['kill', 'Restart'],
  ['stop', 'Restart'],
  ['pause', 'Resume'],
  ['isolate', 'Reconnect'],
]);

export const undoLabel = (kind: string): string | undefined => VERBS.get(kind);
