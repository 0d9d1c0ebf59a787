/**
 * Years at 600 to 20,000 requests a second, in which an incident moves load. A whole run would take days. Each scenario therefore has one
 * fault, too rare to overlap, and loses nothing without it, so plain runs of a single incident are an independent reference.
 */

import { stringify } from 'yaml';
import type { ScenarioSource } from '../../../src/scenario/files/scenario-source.ts';
import type { Mapping } from '../../combinations/generate/draw.ts';
import { type Scale, seconds } from './scales.ts';

export interface RealRateScenario {
  readonly number: number;
  readonly name: string;
  readonly scale: Scale;
  readonly year: Mapping;
  /** The runs of its reference, which have one incident each. */
  readonly incidents: readonly Mapping[];
}

/** The generated scenarios with lower numbers have few requests. */
export const REAL_RATES = { first: 201, count: 20 };
const RATES = [600, 2000, 5000, 20_000];
const CORES = 4;
/** Within those limits, the requests a second of a reference's runs add up to `rate`. */
const RUNS = { min: 4, max: 16, rate: 40_000 };
const SCALE = { name: 'real rates', durationSeconds: 365 * 86_400, gapSeconds: 30 * 86_400, faultSeconds: 30 } as const;

/** A pool whose cores have that utilization if it gets `rate` requests a second. */
export const pool = (instances: number, utilization: number, rate: number): Mapping => ({
  kind: 'pool',
  instances,
  serviceTime: { exponential: `${Math.round((1e6 * utilization * instances * CORES) / rate)}us` },
  concurrency: 16,
  queue: { limit: 30 },
  healthChecks: { every: '2s' },
});

export interface Pattern {
  readonly topology?: Mapping;
  readonly services: Mapping;
  readonly client?: Mapping;
  /** Default: Poisson arrivals. */
  readonly users?: Mapping;
  readonly fault: Mapping;
  /** Default: 5s. */
  readonly warmup?: string;
  /** How long a run of the reference goes on after the fault. Default: as long as the fault. */
  readonly tailSeconds?: number;
}

/** `load`: the utilization of what takes over the load during the incident. Requests go to `api`. */
const PATTERNS: Readonly<Record<string, (load: number, rate: number) => Pattern>> = {
  fallback: (load, rate) => ({
    services: {
      api: {
        ...pool(4, 0.2, rate),
        concurrency: rate,
        calls: [{ target: 'search', timeout: '300ms', retry: 'none', fallback: { target: 'spare', timeout: '500ms' } }],
      },
      search: pool(1, 0.2, rate),
      spare: { ...pool(2, load, rate), concurrency: rate, waitTime: { exponential: '100ms' } },
    },
    fault: { crash: 'nodes of search' },
  }),
  'smaller region': (load, rate) => ({
    topology: { regions: { eu: { zones: ['a', 'b'] }, us: { zones: ['c'] } } },
    services: { api: { ...pool(6, load / 3, rate), balancer: 'random' } },
    client: { from: 'region us' },
    fault: { crash: 'zone a, zone b' },
  }),
  'cold cache': (load, rate) => ({
    services: {
      api: { kind: 'cache', instances: 2, origin: 'db', capacity: 20 * rate, healthChecks: { every: '2s' } },
      db: pool(2, 2 * load, rate),
    },
    client: { keys: { uniform: 5 * rate } },
    fault: { crash: 'api-1' },
  }),
  retries: (load, rate) => ({
    services: { api: pool(3, load / 2, rate) },
    client: { attemptTimeout: '500ms', retry: { attempts: 2, budget: '20%' } },
    fault: { crash: 'api-1' },
  }),
  'last servers of a zone': (load, rate) => ({
    services: { api: { ...pool(6, load / 3, rate), balancer: { nearest: { by: 'zone' } } } },
    fault: { crash: 'api-1, api-3' },
  }),
};

/** Each pattern has every rate, and is overloaded at every other one. */
export function realRateScenario(number: number): RealRateScenario {
  const index = number - REAL_RATES.first;
  const rate = RATES[index % RATES.length];
  const turn = Math.floor(index / RATES.length);
  const [pattern, create] = Object.entries(PATTERNS)[turn];
  const load = (index + turn) % 2 === 0 ? 1.5 : 0.5;
  const title = `${pattern} at ${rate}/s, ${load > 1 ? 'overloaded' : 'with room'}`;
  return yearWithOneFault(number, title, rate, create(load, rate), SCALE.faultSeconds);
}

export function yearWithOneFault(
  number: number,
  title: string,
  rate: number,
  { topology = { zones: ['a', 'b'] }, services, client, users, fault, warmup = '5s', tailSeconds }: Pattern,
  faultSeconds: number,
): RealRateScenario {
  const name = `${number}: ${title}`;
  const calls = { target: 'api', timeout: '1s', retry: 'none', ...client };
  const clients = {
    users: { ...calls, ...(users ?? { arrivals: { poisson: `${rate}/s` } }) },
    probes: { ...calls, kind: 'probe', every: '1s', keys: undefined },
  };
  const file = { name, seed: number, duration: '1y', warmup, topology, services, clients };
  const withFault = (timing: Mapping): Mapping => ({
    ...file,
    faults: [{ ...fault, ...timing, for: seconds(faultSeconds) }],
  });
  const length = Math.min(RUNS.max, Math.max(RUNS.min, Math.round(RUNS.rate / rate)));
  const incidents = Array.from({ length }, (_, i) => {
    const at = 1 + (2 * (i + 0.5)) / length;
    return { ...withFault({ at: seconds(at) }), duration: seconds(at + faultSeconds + (tailSeconds ?? faultSeconds)) };
  });
  const year = withFault({ every: { exponential: seconds(SCALE.gapSeconds) } });
  return { number, name, scale: { ...SCALE, faultSeconds, requestSeconds: 1 / rate }, year, incidents };
}

export const realRateSource = (file: Mapping): ScenarioSource => ({
  name: 'generated.yaml',
  text: stringify(file, { aliasDuplicateObjects: false }),
  sha256: '',
});
