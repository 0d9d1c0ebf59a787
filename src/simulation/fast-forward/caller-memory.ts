/**
 * Retry budgets and circuit breakers remember the requests of the last seconds, and forget them while clients are held back. A fault
 * must meet them refilled, or it would find too few retries allowed and open breakers too early.
 */
import { budgetWindow } from '../../algorithms/retry/budgets.ts';
import { MINUTE, type Micros } from '../../core/time.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { dependenciesOf, kindOf } from '../../services/registry.ts';

const MEMORY_MAX: Micros = 2 * MINUTE;

/** The longest time for which a caller in the scenario remembers requests. */
export function callerMemory({ clients, services }: Scenario): Micros {
  const policies = [...clients, ...services.flatMap((service) => dependenciesOf(service))];
  const breakers = services.map((spec) => kindOf(spec).fastForward?.callerMemory?.(spec) ?? 0);
  return Math.min(MEMORY_MAX, Math.max(0, ...policies.map(({ retry }) => budgetWindow(retry)), ...breakers));
}
