/** Istio's VirtualServices and DestinationRules as the keys of calls and pools. Defaults are those of Istio's networking API. */
import type { InputField } from '../input-field.ts';
import type { Keys, ZoneRouting } from '../system.ts';
import { durationOf } from './resources.ts';

/** The failures of the model that each keyword of `retryOn` covers. */
const CONDITIONS: readonly (readonly [RegExp, readonly string[]])[] = [
  [/^(5xx|gateway-error|reset|reset-before-request|connect-failure|refused-stream|unavailable)$/, ['refused']],
  [/^(5xx|gateway-error|reset)$/, ['reset', 'timeout']],
  [/^(5xx|gateway-error|503|unavailable|resource-exhausted)$/, ['overload']],
  [/^(5xx|500|internal)$/, ['error']],
];
const STANDARD_CONDITIONS = 'connect-failure,refused-stream,unavailable,cancelled';
const STANDARD_RETRIES = 2;
const ATTEMPTS_MAX = 100;
/** Least request. `envoy-least-request` would bring Envoy's panic threshold, which Istio switches off with outlier detection. */
export const STANDARD_BALANCER = 'power-of-two';
const BALANCERS = new Map<string | undefined, string>([
  [undefined, STANDARD_BALANCER],
  ['UNSPECIFIED', STANDARD_BALANCER],
  ['RANDOM', 'random'],
  ['ROUND_ROBIN', 'round-robin'],
  ['LEAST_REQUEST', STANDARD_BALANCER],
  ['LEAST_CONN', STANDARD_BALANCER],
]);

/** A duration of 0 switches a timeout off. */
const positive = (field: InputField): string | undefined => durationOf(field)?.replace(/^0s$/, '') || undefined;

/** The policy of one entry of a VirtualService's `http`. `unmodelled` gets the fields whose values the draft cannot express. */
export function callPolicyOf(route: InputField, unmodelled: Set<string>): Keys {
  const retries = route.at('retries');
  const words = (retries.at('retryOn').text() ?? STANDARD_CONDITIONS).split(',').map((word) => word.trim());
  const on = CONDITIONS.filter(([pattern]) => words.some((word) => pattern.test(word))).flatMap(
    ([, failures]) => failures,
  );
  if (words.some((word) => word !== 'cancelled' && !CONDITIONS.some(([pattern]) => pattern.test(word))))
    unmodelled.add('the conditions in retries.retryOn that match no failure of the model');
  // Istio counts the retries, and a scenario all attempts.
  const count = retries.at('attempts').whole() ?? (retries.exists ? 0 : STANDARD_RETRIES);
  const timeout = positive(route.at('timeout'));
  const attemptTimeout = positive(retries.at('perTryTimeout'));
  if (count === 0) return { timeout };
  if (on.length === 0) return { timeout: attemptTimeout ?? timeout };
  const limit = attemptTimeout === undefined ? '' : ', limitLast: true';
  // Envoy's longest backoff is ten times its first.
  const first = positive(retries.at('backoff')) ?? '25ms';
  const backoff = `${first}..${first.replace(/\d+/, '$&0')}`;
  return {
    timeout,
    attemptTimeout,
    retry: `{attempts: ${Math.min(ATTEMPTS_MAX, count + 1)}, on: [${on.join(', ')}], backoff: ${backoff}, budget: unlimited${limit}}`,
  };
}

/** Undefined for `PASSTHROUGH`, with which the mesh does not balance. */
export const balancerOf = (rule: InputField): string | undefined =>
  rule.at('spec.trafficPolicy.loadBalancer.consistentHash').exists
    ? rule.at('spec.trafficPolicy.loadBalancer.consistentHash.maglev').exists
      ? 'maglev'
      : 'ring-hash'
    : BALANCERS.get(rule.at('spec.trafficPolicy.loadBalancer.simple').text());

/**
 * Locality failover, which outlier detection or the Service's `trafficDistribution` switches on. A `localityLbSetting` takes precedence
 * over the Service. `unmodelled` gets what the draft cannot express. Source: Istio, `GetLocalityLbSetting` and `ApplyLocalityLoadBalancer`.
 */
export function localityFailoverOf(
  rule: InputField,
  prefersZone: boolean,
  unmodelled: Set<string>,
): ZoneRouting | undefined {
  const setting = rule.at('spec.trafficPolicy.loadBalancer.localityLbSetting');
  if (prefersZone && !setting.exists) return { source: 'trafficDistribution', spillsOver: true };
  if (setting.at('enabled').text()?.toLowerCase() === 'false') return undefined;
  if (setting.at('distribute').items().length > 0) {
    setting.skip();
    unmodelled.add('the weights in localityLbSetting.distribute: all instances get requests');
    return undefined;
  }
  if (!rule.at('spec.trafficPolicy.outlierDetection').exists) {
    if (setting.skip()) unmodelled.add('localityLbSetting, which has no effect without outlierDetection');
    return undefined;
  }
  const labels = setting.at('failoverPriority').texts();
  if (labels.some((label) => !/^topology\.kubernetes\.io\/(region|zone)$/.test(label)))
    unmodelled.add('the labels in localityLbSetting.failoverPriority other than the region and the zone');
  const isByZone = labels.length === 0 || labels.includes('topology.kubernetes.io/zone');
  // Istio 1.30, `Service.SupportsUnhealthyEndpoints`. From 1.31 on, that holds only with a `minHealthPercent` above 0.
  return isByZone ? { source: 'outlierDetection', spillsOver: true, ignoresUnready: !prefersZone } : undefined;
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
    // Istio cannot tell 0 from a missing value.
    maxShare: `${detection.at('maxEjectionPercent').whole(100) || 10}%`,
  };
}
