import { describe, expect, it } from 'vitest';
import { whyNoFastForward } from '../../../src/scenario/memory/shortcuts.ts';
import { lateCheckChance } from '../../../src/service-kinds/pool/extrapolation/late-checks.ts';
import type { PoolSpec } from '../../../src/service-kinds/pool/pool.ts';
import { poolReduction } from '../../../src/service-kinds/pool/pool-reduction.ts';
import { chooseMethod } from '../../../src/simulation/shortcuts/choose-method.ts';
import { PROBES, system, WEB } from '../../simulation/shortcuts/incidents/estimated.ts';

const SLOW = { latency: { exponential: '2ms' } };
const TIGHT = { every: '2s', timeout: '16ms', unhealthyAfter: 1, healthyAfter: 3 };

/** A caller in zone a checks the servers of `api`, which are in zone b. */
const checked = (api: object, link: object = SLOW, target = 'web') =>
  system({
    topology: { zones: ['a', 'b'], links: { 'cross-zone': link } },
    services: {
      web: { ...WEB, zones: ['a'], calls: target === 'web' ? [{ target: 'api' }] : undefined },
      api: { ...WEB, instances: 2, zones: ['b'], healthChecks: TIGHT, ...api },
    },
    clients: { probes: { ...PROBES, target } },
  });

describe('health checks that time out by chance', () => {
  it('have the tail of a round trip', () => {
    const { crossZone } = checked({}).topology.links;
    const erlang = 9 * Math.exp(-8);
    expect(lateCheckChance(crossZone, crossZone, 'stream', 16_000) / erlang).toBeCloseTo(1, 1);
  });

  it('rule out the fast-forward and the estimate, which do not simulate most checks', () => {
    const lossy = checked({ transport: 'datagram', healthChecks: { unhealthyAfter: 1 } }, { loss: '0.1%' });
    for (const scenario of [checked({}), checked({}, SLOW, 'api'), lossy]) {
      expect(whyNoFastForward(scenario)).toMatch(/health checks of api time out by chance/);
      expect(chooseMethod(scenario).reason).toMatch(/health checks of api time out by chance/);
    }
  });

  it('are found on the links within a rack', () => {
    const scenario = system({
      topology: { zones: ['a'], links: { 'same-rack': SLOW } },
      services: { web: { ...WEB, calls: [{ target: 'api' }] }, api: { ...WEB, instances: 2, healthChecks: TIGHT } },
      clients: { probes: PROBES },
    });
    expect(whyNoFastForward(scenario)).toMatch(/health checks of api time out by chance/);
  });

  it('stay in the reduced samples of an estimate that is asked for', () => {
    const scenario = checked({});
    const api = scenario.services[1] as PoolSpec;
    const involvement = { isDisturbed: true, awaitsDisturbed: false, awaited: [], mayLookDown: false };
    expect(poolReduction.reduce?.(api, 0.1, involvement, scenario).routing).toEqual(api.routing);
  });

  it('are no obstacle if callers keep a healthy server all but always', () => {
    const harmless = [
      checked({ healthChecks: { ...TIGHT, unhealthyAfter: 3 } }),
      checked({ healthChecks: { ...TIGHT, timeout: '100ms' } }),
      checked({ healthChecks: { ...TIGHT, connectOnly: true } }),
      checked({ instances: 12 }),
      checked({ zones: ['a'] }),
      checked({ healthChecks: { unhealthyAfter: 1 } }, { loss: '0.1%' }),
    ];
    expect(harmless.map(whyNoFastForward)).toEqual(harmless.map(() => undefined));
  });
});
