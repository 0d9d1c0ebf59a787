/** Years at real rates whose only incident loses 0.5 to 30 % of the requests for minutes. Their references are those of `real-rates.ts`. */

import type { Mapping } from '../../combinations/generate/draw.ts';
import type { RealRateScenario } from './real-rates.ts';
import { seconds } from './scales.ts';

export const PARTIAL_OUTAGES = { first: 221, count: 20 };
const SHARES = [0.005, 0.02, 0.08, 0.3];
const RATES = [600, 1000, 2000];
const YEAR_SECONDS = 365 * 86_400;
const SCALE = {
  name: 'real rates',
  durationSeconds: YEAR_SECONDS,
  gapSeconds: YEAR_SECONDS / 12,
  faultSeconds: 300,
} as const;
const LENGTH = seconds(SCALE.faultSeconds);
/** The time for a release to roll out and back. */
const ROLLOUT_SECONDS = 90;
/** A reference has more probes, which fail independently of each other, so that a few runs measure their loss. */
const REFERENCE = { runs: 4, probeEvery: '100ms' };
const POOL = { kind: 'pool', instances: 4, serviceTime: { exponential: '1ms' }, concurrency: 200 };

const percent = (share: number): string => `${Number((100 * share).toPrecision(3))}%`;
const badRelease = (errors: number, timing: Mapping): Mapping => ({
  ...POOL,
  releases: [{ ...timing, strategy: 'rolling', bad: { errors: percent(errors), revertAfter: LENGTH } }],
});

interface Pattern {
  readonly services: Mapping;
  readonly users?: Mapping;
  readonly faults?: readonly Mapping[];
}

/** Requests go to `api`. `timing`: when the incident happens. */
const PATTERNS: Readonly<Record<string, (share: number, timing: Mapping) => Pattern>> = {
  'bad release': (share, timing) => ({ services: { api: badRelease(share, timing) } }),
  'bad release that users retry': (share, timing) => ({
    services: {
      api: { ...badRelease(share, timing), autoscaler: { horizontal: { cpu: '50%' } }, scaling: { min: 4, max: 6 } },
    },
    users: { retry: { attempts: 2, budget: '100%' }, timeout: '2s' },
  }),
  'bad release beside a fallback': (share, timing) => ({
    services: {
      api: { ...badRelease(share, timing), calls: [{ target: 'search', share: '10%', fallback: { target: 'spare' } }] },
      search: POOL,
      spare: POOL,
    },
    users: { timeout: '500ms' },
  }),
  'rarely called service': (share, timing) => ({
    services: {
      api: { ...POOL, calls: [{ target: 'pay', share: percent(share), timeout: '200ms', retry: 'none' }] },
      pay: POOL,
    },
    faults: [{ crash: 'nodes of pay', ...timing, for: LENGTH }],
  }),
  'dead server without health checks': (share, timing) => ({
    services: { api: { ...POOL, instances: Math.ceil(1 / share), balancer: 'random' } },
    faults: [{ crash: 'api-1', ...timing, for: LENGTH }],
  }),
};

export function partialOutageScenario(number: number): RealRateScenario {
  const index = number - PARTIAL_OUTAGES.first;
  const share = SHARES[index % SHARES.length];
  const rate = RATES[index % RATES.length];
  const [pattern, create] = Object.entries(PATTERNS)[Math.floor(index / SHARES.length)];
  const name = `${number}: ${pattern}, ${percent(share)} at ${rate}/s`;
  const fileOf = (timing: Mapping, every: string): Mapping => {
    const { users, ...system } = create(share, timing);
    const calls = { target: 'api', timeout: '1s', retry: 'none' };
    const clients = {
      users: { ...calls, arrivals: { poisson: `${rate}/s` }, ...users },
      probes: { ...calls, kind: 'probe', every },
    };
    return { name, seed: number, warmup: '5s', controlPlane: 'off', ...system, clients };
  };
  const gap = seconds(SCALE.gapSeconds);
  const monthly = create(share, {}).faults ? { every: { exponential: gap } } : { at: '15d', every: gap };
  return {
    number,
    name,
    scale: { ...SCALE, requestSeconds: 1 / rate },
    year: { ...fileOf(monthly, '10s'), duration: '1y' },
    incidents: Array.from({ length: REFERENCE.runs }, () => ({
      ...fileOf({ at: '2s' }, REFERENCE.probeEvery),
      duration: seconds(SCALE.faultSeconds + ROLLOUT_SECONDS),
    })),
  };
}
