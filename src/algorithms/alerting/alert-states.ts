/**
 * The states of an alert across evaluations, as in Prometheus 3 (rules/alerting.go). An element is *pending* from the
 * first evaluation at which the expression is true for it, and *fires* at the first evaluation that is at least `for`
 * later. One false evaluation resets that. A firing element is *resolved* at the first false evaluation, or
 * `keepFiringFor` after it if the expression has not become true again.
 */
import type { Micros } from '../../core/time.ts';
import type { AlertElement } from './alerting.ts';

export interface ElementState {
  readonly activeAt: Micros;
  firing: boolean;
  /** Since when the alert fires only because of `keepFiringFor`. */
  keptSince: Micros | undefined;
}

export interface AlertTiming {
  readonly for: Micros;
  readonly keepFiringFor: Micros;
}

export type AlertChange = 'firing' | 'resolved';

/** Tracks the elements that are pending or firing. `holding` are those for which the expression is true at `now`. */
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
