/**
 * From one evaluation of an alert to the next, as Prometheus 3 does it (rules/alerting.go): an element for which the
 * expression holds is *pending*, from the first evaluation at which it did, and *fires* at the first one that is `for` or
 * more later. One evaluation at which it does not hold starts that anew. What fires is *resolved* at the first evaluation
 * at which the expression no longer holds, or `keepFiringFor` after that if it has not held again.
 */
import type { Micros } from '../../core/time.ts';
import type { AlertElement } from './alerting.ts';

export interface ElementState {
  readonly activeAt: Micros;
  firing: boolean;
  /** Fires only because it is kept firing, since then. */
  keptSince: Micros | undefined;
}

export interface AlertTiming {
  readonly for: Micros;
  readonly keepFiringFor: Micros;
}

export type AlertChange = 'firing' | 'resolved';

/** Elements that are pending or firing; `holding` are those for which the expression holds `now`. */
export function trackAlertStates(
  states: Map<AlertElement, ElementState>,
  holding: readonly AlertElement[],
  now: Micros,
  timing: AlertTiming,
  changed: (element: AlertElement, change: AlertChange) => void,
): void {
  if (states.size > 0) {
    const held = new Set(holding);
    for (const [element, state] of states) {
      if (held.has(element)) continue;
      if (state.firing && timing.keepFiringFor > 0) {
        state.keptSince ??= now;
        if (now - state.keptSince < timing.keepFiringFor) continue;
      }
      states.delete(element);
      if (state.firing) changed(element, 'resolved');
    }
  }
  for (const element of holding) {
    const state = states.get(element) ?? { activeAt: now, firing: false, keptSince: undefined };
    states.set(element, state);
    state.keptSince = undefined;
    if (state.firing || now - state.activeAt < timing.for) continue;
    state.firing = true;
    changed(element, 'firing');
  }
}
