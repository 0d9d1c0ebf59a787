/** Features on which an estimate is likely to go wrong. Each adds a few services, with their own client and their own faults. */
import type { Draw, Mapping } from '../../combinations/generate/draw.ts';
import { takeNodes } from '../../combinations/generate/machines.ts';
import type { System } from '../../combinations/generate/system.ts';
import { drawAround, rate, type Scale, seconds } from './scales.ts';

/** The name of a feature's client, and of the service that it calls. */
export const VISITORS = 'visitors';
const SITE = 'site';

interface Feature {
  /** `size` is the number of nodes. */
  readonly services: Readonly<Record<string, Mapping & { readonly kind: string; readonly size?: number }>>;
  readonly client?: Mapping;
  readonly faults?: readonly Mapping[];
  /** Further keys of the scenario file. */
  readonly file?: Mapping;
}

const pool = (size: number, keys: Mapping = {}): Feature['services'][string] => ({
  kind: 'pool',
  size,
  serviceTime: '2ms',
  ...keys,
});

/** Each server handles this multiple of a client's usual rate, and refuses the rest. */
const limitedPool = (size: number, { requestSeconds }: Scale, capacity: number): Feature['services'][string] =>
  pool(size, { concurrency: 3, waitTime: seconds((3 * requestSeconds) / capacity), queue: { limit: 0 } });

const kills = (service: string, mtbfSeconds: number, repairSeconds: number): Mapping => ({
  kill: `each node of ${service}`,
  mtbf: { exponential: seconds(mtbfSeconds) },
  repair: seconds(repairSeconds),
});

const EVERY_SERVER = { attempts: 3, server: 'untried', budget: 'unlimited' };

const FEATURES = {
  'slow refill': (draw, { gapSeconds, requestSeconds }) => {
    const keys = Math.round(gapSeconds / requestSeconds / 10);
    return {
      services: {
        archive: { kind: 'external', latency: '3s' },
        [SITE]: { kind: 'cache', size: 1, origin: 'archive', capacity: 2 * keys, timeout: '4s' },
      },
      client: { keys: { uniform: keys } },
      faults: [{ flush: `nodes of ${SITE}`, every: drawAround(draw, 2 * gapSeconds) }],
    };
  },
  'slow start': (draw, { gapSeconds, faultSeconds }) => ({
    services: { [SITE]: pool(1, { startUp: { readiness: drawAround(draw, 6 * faultSeconds) } }) },
    faults: [kills(SITE, 2 * gapSeconds, faultSeconds / 3)],
  }),
  fallback: (_, { gapSeconds, faultSeconds }) => ({
    services: {
      primary: pool(1),
      standby: pool(1),
      [SITE]: pool(1, { calls: [{ target: 'primary', timeout: '1s', fallback: 'standby' }] }),
    },
    faults: ['primary', 'standby'].map((name) => kills(name, gapSeconds / 2, 2 * faultSeconds)),
  }),
  triples: (_, { gapSeconds }) => ({
    services: { [SITE]: pool(3) },
    client: { retry: EVERY_SERVER },
    faults: [kills(SITE, gapSeconds / 2, gapSeconds / 8)],
  }),
  'peak near the limit': (draw, scale) => ({
    services: { [SITE]: limitedPool(3, scale, draw.pick([1, 1.5])) },
    client: {
      arrivals: {
        diurnal: { low: rate(scale, 0.1), high: rate(scale, 2), period: seconds(scale.durationSeconds), peak: '30min' },
      },
      timeout: seconds(4 * scale.requestSeconds),
      retry: EVERY_SERVER,
    },
    faults: [kills(SITE, 3 * scale.gapSeconds, 2 * scale.faultSeconds)],
  }),
  bursts: (draw, scale) => ({
    services: { [SITE]: limitedPool(2, scale, draw.pick([4, 10])) },
    client: {
      arrivals: {
        'on-off': {
          rate: rate(scale, 10),
          on: drawAround(draw, scale.faultSeconds),
          off: drawAround(draw, scale.gapSeconds),
        },
      },
      timeout: seconds(4 * scale.requestSeconds),
    },
    faults: [kills(SITE, 2 * scale.gapSeconds, scale.faultSeconds)],
  }),
  'fault in step with the load': (draw, scale) => {
    const period = seconds(scale.gapSeconds);
    const peak = draw.pick(['1s', seconds(scale.gapSeconds / 2)]);
    return {
      services: { [SITE]: pool(1) },
      client: { arrivals: { diurnal: { low: rate(scale, 0.2), high: rate(scale, 2), period, peak } } },
      faults: [{ kill: `a random node of ${SITE}`, every: period, for: seconds(scale.faultSeconds) }],
    };
  },
  'small client': (draw, scale) => ({
    services: { [SITE]: pool(2, { serviceTime: { exponential: '100ms' } }) },
    client: { arrivals: { poisson: rate(scale, 0.1) }, timeout: '2s' },
    faults: [
      {
        'slow-cpu': `nodes of ${SITE}`,
        factor: 15,
        every: drawAround(draw, scale.gapSeconds),
        for: seconds(4 * scale.faultSeconds),
      },
    ],
  }),
  'bad releases': (draw, { gapSeconds, faultSeconds }) => {
    const bad = { chance: '50%', errors: '60%', revertAfter: seconds(draw.pick([2, 10]) * faultSeconds) };
    const releases = [{ at: draw.seconds(60, gapSeconds), every: seconds(gapSeconds), strategy: 'rolling', bad }];
    return { services: { [SITE]: pool(2, { releases }) } };
  },
  'repair budget': (_, { gapSeconds, faultSeconds }) => {
    const page = { reacts: seconds(2 * faultSeconds), takes: seconds(faultSeconds) };
    const budget = { actions: 1, per: seconds(3 * gapSeconds) };
    return {
      services: { [SITE]: pool(1) },
      faults: [{ crash: `each node of ${SITE}`, mtbf: { exponential: seconds(gapSeconds) } }],
      file: { controlPlane: undefined, repair: { auto: { when: 'silent', do: ['restart', { page }], budget } } },
    };
  },
  'spares and eviction': (draw, { gapSeconds, faultSeconds }) => ({
    services: { [SITE]: pool(4, { initial: 2 }) },
    faults: [
      {
        outage: 'each rack',
        mtbf: { exponential: seconds(4 * gapSeconds) },
        repair: seconds(draw.pick([3, 4]) * Math.max(faultSeconds, 150)),
      },
    ],
    file: { controlPlane: undefined },
  }),
  'no scale-in': (draw, scale) => {
    const autoscaler = draw.pick([
      { 'target-tracking': { requests: rate(scale, 1), scaleIn: false } },
      { horizontal: { requests: rate(scale, 1), downSelect: 'disabled' } },
    ]);
    const burst = {
      rate: rate(scale, 3),
      on: seconds(4 * scale.faultSeconds),
      off: drawAround(draw, scale.gapSeconds),
    };
    return {
      services: { [SITE]: pool(3, { initial: 1, autoscaler }) },
      client: { arrivals: { 'on-off': burst } },
      faults: [kills(SITE, 2 * scale.gapSeconds, scale.faultSeconds)],
    };
  },
} satisfies Readonly<Record<string, (draw: Draw, scale: Scale) => Feature>>;

export type FeatureName = keyof typeof FEATURES;
export const FEATURE_NAMES = Object.keys(FEATURES) as FeatureName[];

/** A month would have too many heartbeats for repair, and has too few requests to reach a limit. */
const NOT_IN_A_MONTH: readonly FeatureName[] = [
  'repair budget',
  'bursts',
  'peak near the limit',
  'spares and eviction',
  'no scale-in',
];

/** The features take turns. Two of every five scenarios have the scale `tiers`, which gets most of them. */
export function hardFeatureOf(number: number, scale: Scale): FeatureName {
  const possible = FEATURE_NAMES.filter((name) => scale.name !== 'month' || !NOT_IN_A_MONTH.includes(name));
  return possible[Math.floor((2 * number) / 5) % possible.length];
}

export function addHardFeature(draw: Draw, system: System, scale: Scale, chosen: FeatureName): void {
  const { services, client, faults = [], file }: Feature = FEATURES[chosen](draw, scale);
  for (const [name, { size = 0, ...keys }] of Object.entries(services)) {
    const nodes = takeNodes(system.machines, size, false);
    const entry = size === 0 ? keys : { ...keys, nodes };
    system.services.push({ name, kind: keys.kind, nodes, entry, hasLeader: false });
  }
  const clients = system.file.clients as Mapping;
  clients[VISITORS] = { target: SITE, arrivals: { poisson: rate(scale) }, timeout: '5s', ...client };
  (system.file.faults as Mapping[]).push(...faults);
  Object.assign(system.file, file);
}
