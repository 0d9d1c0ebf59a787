/**
 * The id under which a store knows a client. A restarted client has forgotten its session and sequence numbers. Under its old id
 * the store would take its new writes for duplicates, so each incarnation is a new client (Ongaro 2014, §6.3).
 *
 * The library finds the id in `environment.self`. Replies are addressed to the sending process and do not depend on it.
 */

import type { Environment } from '../environment.ts';
import { overrideEnvironment } from '../override-environment.ts';

/** Ids of restarted clients lie above all process ids and below the limit of `SessionStamp.client`. */
const FIRST_ID = 1_048_576;
const ID_LIMIT = 2_097_152;

/**
 * Creates the id allocator of one store. It maps the environment of a process to the environment of its client library. A first
 * incarnation keeps its process id. Throws a RangeError when the ids are used up.
 */
export function createClientIdentities(): (environment: Environment) => Environment {
  let next = FIRST_ID;
  return (environment) => {
    if (!environment.incarnation) return environment;
    if (next === ID_LIMIT) throw new RangeError(`the clients of one store restarted more than ${FIRST_ID} times`);
    return overrideEnvironment(environment, { self: next++ });
  };
}
