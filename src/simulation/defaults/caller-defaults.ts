/** The limiting defaults of clients and of the calls between services. Those of probes define what counts as downtime, and are left out. */

import { RETRY_COUNTERS } from '../../algorithms/retry/next-attempt.ts';
import type { RunResult } from '../../engine/measure/result.ts';
import { CALL_TIMEOUTS } from '../../engine/service-runtime/calls/downstream-calls.ts';
import { dependenciesOf } from '../../engine/service-runtime/registry.ts';
import { DEFAULTS } from '../../scenario/defaults.ts';
import { printQuantity } from '../../scenario/print/print-quantity.ts';
import { callsTo, type FileContext, type WrittenCall } from '../written-calls.ts';
import type { LimitingDefault } from './limiting-default.ts';

/** The calls that the client or the service of this name makes. */
function callsOf(name: string, context: FileContext): Omit<WrittenCall, 'caller'>[] {
  const { clients, services } = context.scenario;
  const ofClients = clients
    .filter((client) => client.name === name && client.kind !== 'probe')
    .map((policy) => ({ path: `clients.${name}`, policy, deadline: Infinity }));
  const policies = services.filter((spec) => spec.name === name).flatMap(dependenciesOf);
  const ofService = [...new Set(policies.map(({ target }) => target))]
    .flatMap((target) => callsTo(target, context))
    .filter(({ caller }) => caller?.name === name);
  // A cache has the keys of its only call among its own.
  const inline =
    ofService.length === 0
      ? policies.slice(0, 1).map((policy) => ({ path: `services.${name}`, policy, deadline: Infinity }))
      : [];
  return [...ofClients, ...ofService, ...inline];
}

function timeoutsByCaller({ timeouts = {}, limitCounts, system }: RunResult): Record<string, number> {
  const counts = new Map(Object.entries(limitCounts?.[CALL_TIMEOUTS] ?? {}));
  for (const [operation, { count }] of Object.entries(timeouts)) {
    const client = system?.clients.find(({ name, probe }) => !probe && operation.startsWith(`${name}.`));
    if (client !== undefined) counts.set(client.name, (counts.get(client.name) ?? 0) + count);
  }
  return Object.fromEntries(counts);
}

export const callerDefaults: readonly LimitingDefault[] = [
  {
    name: 'timeout',
    counter: 'timeouts',
    alternative: 'none',
    // A caller without a timeout outlasts every outage, and rules out the shortcuts of long runs.
    mildAlternative: '60s',
    counts: timeoutsByCaller,
    keys: (caller, context) =>
      callsOf(caller, context)
        // A call with a longer timeout than its request has ends at the deadline of that request.
        .filter(({ policy, deadline }) => policy.timeout <= deadline)
        .map(({ path, policy }) => ({
          path: `${path}.timeout`,
          value: policy.timeout === Infinity ? 'none' : printQuantity('duration', policy.timeout),
        })),
  },
  {
    name: 'retry budget',
    counter: RETRY_COUNTERS.refused,
    alternative: 'unlimited',
    keys: (caller, context) =>
      callsOf(caller, context)
        .filter(({ policy }) => policy.retry.attempts > 1)
        .map(({ path }) => ({ path: `${path}.retry.budget`, value: DEFAULTS.budget.text })),
  },
  {
    name: 'attempts',
    counter: RETRY_COUNTERS.retried,
    alternative: '1',
    keys: (caller, context) =>
      callsOf(caller, context)
        .filter(({ policy }) => policy.retry.attempts > 1)
        .map(({ path }) => ({ path: `${path}.retry.attempts`, value: DEFAULTS.attempts.text })),
  },
];
