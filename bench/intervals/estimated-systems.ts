/** Small systems with a known loss that the simulator itself runs: one for each way in which an estimate can be wrong. */
import { exp } from '../../src/core/maths/exp.ts';
import type { Scenario } from '../../src/scenario/scenario.ts';
import { parse } from './systems.ts';

export interface EstimatedSystem {
  readonly scenario: Scenario;
  /** The unavailability by time or by request, or the share of the requests that miss the objective. */
  readonly measure: 'time' | 'requests' | 'objective';
  readonly loss: number;
  /** The runs behind one interval, and the number of intervals. */
  readonly runs: number;
  readonly trials: number;
  /** Its main source occurs too seldom for a mean within 5 %, so only its intervals are judged. */
  readonly isRare?: true;
}

const ONCE = 'retry: {attempts: 1}';
const COMMON = 'name: known\nwarmup: 1s\ncontrolPlane: off\ntopology: {zones: [a]}';

/** Every probe waits for `pay`, and hardly any user does. */
const pathProbe = (): EstimatedSystem => ({
  scenario: parse(`${COMMON}
duration: 1h
fastForward: always
services:
  web: {kind: pool, instances: 1, concurrency: 100, serviceTime: 100us, calls: [{target: pay, share: 1%, timeout: 20s, ${ONCE}}]}
  pay: {kind: external, latency: {exponential: 1s}}
clients:
  users: {target: web, arrivals: {poisson: 5/s}, timeout: 20s}
  probes: {kind: probe, target: web, every: 20s, timeout: 1s, path: pay, ${ONCE}}`),
  measure: 'time',
  loss: exp(-1),
  runs: 5,
  trials: 40,
});

const smallClient = (): EstimatedSystem => ({
  scenario: parse(`${COMMON}
duration: 3h
fastForward: always
objective: {share: 99%, within: 1500ms, clients: [checkout]}
services:
  catalog: {kind: external, latency: 1ms}
  pay: {kind: external, latency: {exponential: 1s}}
clients:
  browse: {target: catalog, arrivals: {poisson: 5/s}}
  checkout: {target: pay, arrivals: {poisson: 0.03/s}, timeout: 20s, ${ONCE}}`),
  measure: 'objective',
  loss: exp(-1.5),
  runs: 1,
  trials: 200,
});

/** The smallest sample has two failures on average. An external service would ask for a larger one. */
const rareErrors = (): EstimatedSystem => ({
  scenario: parse(`${COMMON}
duration: 2h
fastForward: always
services:
  web: {kind: pool, instances: 1, serviceTime: 100us, endpoints: {pay: {errors: 0.1%}}}
clients: {users: {target: web, arrivals: {poisson: 5/s}, ${ONCE}}}`),
  measure: 'requests',
  loss: 0.001,
  runs: 10,
  trials: 20,
});

const DNS_UP = 0.98;

/** 240 probes, beside frequent short outages of `dns` that give every set of runs enough incidents. `source` fails `loss` of the probes. */
function beside(source: { web?: string; pay?: string; rest?: string }, loss: number, isRare: boolean): EstimatedSystem {
  return {
    scenario: parse(`${COMMON}
duration: 20h
services:
  web: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: dns, ${ONCE}}, {target: pay, ${ONCE}}]${source.web ?? ''}}
  dns: {kind: external, latency: 1ms, availability: ${100 * DNS_UP}%, meanOutage: 2min, duringOutage: error}
  pay: {kind: external, latency: 1ms${source.pay ?? ''}}
clients: {probes: {kind: probe, target: web, every: 5min, ${ONCE}}}
${source.rest ?? ''}`),
    measure: 'time',
    loss: 1 - DNS_UP * (1 - loss),
    runs: isRare ? 4 : 5,
    trials: isRare ? 100 : 40,
    ...(isRare && { isRare }),
  };
}

const externalOutages = (meanOutage: string, isRare: boolean): EstimatedSystem =>
  beside({ pay: `, availability: 90%, meanOutage: ${meanOutage}, duringOutage: error` }, 0.1, isRare);

/** A change is due every `hours`, a minute after a probe. A bad one fails all probes for half of that time. */
const timing = (hours: number, percent: number): string =>
  `at: 1min, every: ${hours}h, bad: {chance: ${percent}%, errors: 100%, revertAfter: ${30 * hours}min}`;

const badReleases = (hours: number, percent: number, isRare: boolean): EstimatedSystem =>
  beside({ web: `, releases: [{strategy: rolling, ${timing(hours, percent)}}]` }, percent / 200, isRare);

const badConfigs = (hours: number, percent: number, isRare: boolean): EstimatedSystem =>
  beside({ rest: `configChanges: {flags: {target: web, ${timing(hours, percent)}}}` }, percent / 200, isRare);

export const ESTIMATED_SYSTEMS = {
  'path-probe': pathProbe,
  'small-client': smallClient,
  'rare-errors': rareErrors,
  'external-outages': () => externalOutages('6min', false),
  'bad-releases': () => badReleases(1, 40, false),
  'bad-configs': () => badConfigs(1, 40, false),
  'rare-external-outage': () => externalOutages('8h', true),
  'rare-bad-release': () => badReleases(10, 15, true),
  'rare-bad-config': () => badConfigs(10, 15, true),
} as const satisfies Readonly<Record<string, () => EstimatedSystem>>;
