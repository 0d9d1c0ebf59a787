/** The names under which `checkRun` reports violations. */

import { LINEARIZABILITY } from './check-history.ts';
import { steadyLeader } from './invariants/steady-leader.ts';
import { INVARIANTS } from './invariants.ts';

/** Includes the invariants of plug-ins. */
export const propertyNames = (): string[] => [
  ...[LINEARIZABILITY, 'liveness', 'bounded-response'],
  ...[...INVARIANTS, steadyLeader].map(({ name }) => name),
];
