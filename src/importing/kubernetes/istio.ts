/** Istio's VirtualServices and DestinationRules as the keys of calls and pools. Defaults are those of Istio's networking API. */
import type { InputField } from '../input-field.ts';
import type { Keys } from '../system.ts';
import { durationOf } from './resources.ts';

/** The failures of the model that each keyword of `retryOn` covers. */
const CONDITIONS: readonly (readonly [RegExp, readonly string[]])[] = [
  [/^(5xx|gateway-error|reset|reset-before-request|connect-failure|refused-stream|unavailable)$/, ['refused']],
  [/^(5xx|gateway-error|reset)$/, ['reset', 'timeout']],
  [/^(gateway-error|503|unavailable|resource-exhausted)$/, ['overload']],
  [/^(5xx|500|internal)$/, ['error']],
];
const STANDARD_CONDITIONS = 'connect-failure,refused-stream,unavailable,cancelled';
const ATTEMPTS_MAX = 100;

/** A duration of 0 switches a timeout off. */
const positive = (field: InputField): string | undefined => durationOf(field)?.replace(/^0s$/, '') || undefined;

/** The policy of one entry of a VirtualService's `http`. */
export function callPolicyOf(route: InputField): Keys {
  const retries = route.at('retries');
  const words = (retries.at('retryOn').text() ?? STANDARD_CONDITIONS).split(',').map((word) => word.trim());
  const on = CONDITIONS.filter(([pattern]) => words.some((word) => pattern.test(word))).flatMap(
    ([, failures]) => failures,
  );
  // Istio counts the retries, and a scenario all attempts.
  const attempts = on.length === 0 ? 1 : Math.min(ATTEMPTS_MAX, (retries.at('attempts').whole() ?? 0) + 1);
  const [timeout, attemptTimeout] = [positive(route.at('timeout')), positive(retries.at('perTryTimeout'))];
  if (attempts === 1) return { timeout };
  const limit = attemptTimeout === undefined ? '' : ', limitLast: true';
  return {
    timeout,
    attemptTimeout,
    retry: `{attempts: ${attempts}, on: [${on.join(', ')}], backoff: 25ms..250ms, budget: unlimited${limit}}`,
  };
}

/** Undefined if the rule has no outlier detection, or switches it off. */
export function outlierEjectionOf(rule: InputField): Keys | undefined {
  const detection = rule.at('spec.trafficPolicy.outlierDetection');
  const [server, gateway, old] = ['consecutive5xxErrors', 'consecutiveGatewayErrors', 'consecutiveErrors'].map((key) =>
    detection.at(key).whole(1000),
  );
  const failures = Math.min(...[server ?? old ?? 5, gateway ?? 0].filter((each) => each > 0));
  if (!detection.exists || failures === Infinity) return undefined;
  return {
    consecutiveFailures: String(failures),
    baseTime: positive(detection.at('baseEjectionTime')) ?? '30s',
    maxShare: `${detection.at('maxEjectionPercent').whole(100) ?? 10}%`,
  };
}
