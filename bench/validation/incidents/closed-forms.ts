/** Small systems whose unavailability has a closed form. Their outages are long, so failovers and timeouts hardly count. */

export interface SolvedSystem {
  readonly name: string;
  readonly scenario: object;
  readonly unavailability: number;
}

const probe = (target: string, more: object = {}): object => ({
  probes: { kind: 'probe', target, every: '10s', timeout: '1s', from: 'zone a', ...more },
});
/** The probe tries the other server in time. */
const FAILS_OVER = { attemptTimeout: '100ms' };
const server = (more: object = {}): object => ({ kind: 'pool', instances: 1, serviceTime: '1ms', ...more });
const year = (parts: object): object => ({
  duration: '1y',
  warmup: '5s',
  controlPlane: 'off',
  topology: { zones: ['a', 'b', 'c'] },
  ...parts,
});
const crashes = (hoursUp: number, repair: unknown): object => ({
  crash: 'each node',
  mtbf: { exponential: `${hoursUp}h` },
  repair,
});

const [NODE, ZONE, OFTEN] = [1 / 721, 4 / 2004, 2 / 102];

export const SOLVED_SYSTEMS: readonly SolvedSystem[] = [
  {
    name: 'three tiers in series',
    scenario: year({
      services: { a: server({ calls: [{ target: 'b' }] }), b: server({ calls: [{ target: 'c' }] }), c: server() },
      clients: probe('a'),
      faults: [crashes(720, { lognormal: { median: '2825.86s', p99: '14262.9s' } })],
    }),
    // The mean of the lognormal repair is one hour.
    unavailability: 1 - (1 - NODE) ** 3,
  },
  {
    name: 'two servers in parallel',
    scenario: year({
      services: { web: server({ instances: 2 }) },
      clients: probe('web', FAILS_OVER),
      faults: [crashes(100, { exponential: '2h' })],
    }),
    unavailability: OFTEN ** 2,
  },
  {
    name: 'two of three replicas',
    scenario: year({
      services: {
        store: {
          kind: 'replicated-store',
          consensus: 'raft',
          instances: 3,
          options: { heartbeatInterval: '500ms', electionTimeout: '2s..4s' },
        },
      },
      clients: probe('store'),
      faults: [crashes(100, '2h')],
    }),
    unavailability: 3 * OFTEN ** 2 - 2 * OFTEN ** 3,
  },
  {
    name: 'two servers in two zones that fail',
    scenario: year({
      services: { web: server({ instances: 2, zones: ['b', 'c'] }) },
      clients: probe('web', FAILS_OVER),
      faults: [crashes(720, '1h'), { outage: 'each zone', mtbf: { exponential: '2000h' }, repair: '4h' }],
    }),
    unavailability: (1 - (1 - NODE) * (1 - ZONE)) ** 2,
  },
  {
    name: 'weekly releases, a tenth of them bad',
    scenario: year({
      services: {
        web: server({
          releases: [
            {
              every: '1w',
              strategy: { rolling: { surge: 1, unavailable: 0 } },
              bad: { chance: '10%', errors: '50%', revertAfter: '30min' },
            },
          ],
        }),
      },
      clients: probe('web', { retry: 'none', every: '1s' }),
    }),
    unavailability: (52 * 0.1 * 0.5 * 0.5) / 8760,
  },
  {
    name: 'an external service',
    scenario: year({
      services: {
        web: server({ calls: [{ target: 'payments' }] }),
        payments: { kind: 'external', availability: '99.9%', latency: '10ms' },
      },
      clients: probe('web', { retry: 'none' }),
    }),
    unavailability: 0.001,
  },
];
