/** What planned changes cost, from a script of what happened. */
import { describe, expect, it } from 'vitest';
import { MINUTE, SECOND } from '../../../src/core/time.ts';
import { createTrace } from '../../../src/engine/kernel/trace.ts';
import type { ProbePlace } from '../../../src/engine/measure/availability/probe-log.ts';
import { watchCosts } from '../../../src/engine/measure/changes/cost-of-changes.ts';

const period = { start: 0, end: 20 * MINUTE };
const clients = [{ name: 'web', zones: ['a'], users: 1 }];

function world() {
  const trace = createTrace();
  const costs = watchCosts(trace, clients, period);
  let id = 0;
  const request = (madeAt: number, took: number, type: 'ok' | 'fail'): void => {
    const operation = { kind: 'operation', id: ++id, service: 'store', client: 'web', probe: false, node: 9 } as const;
    const made = {
      ...operation,
      zone: 'a',
      user: 0,
      f: 'write',
      key: 'k',
      value: 1,
      invokedAt: madeAt,
      attempts: 1,
    } as const;
    trace.publish({ ...made, time: madeAt, type: 'invoke' });
    trace.publish({ ...made, time: madeAt + took, type });
  };
  return { trace, costs, request };
}

describe('the cost of a change', () => {
  it('includes a request made at the instant at which it begins, and none made at the instant at which it ends', () => {
    const { trace, costs } = world();
    const operation = { kind: 'operation', service: 'store', client: 'web', probe: false, node: 9, zone: 'a' } as const;
    for (const [time, change] of [
      [10 * SECOND, 'begun'],
      [20 * SECOND, 'over'],
    ] as const) {
      const made = {
        ...operation,
        id: time,
        user: 0,
        f: 'write',
        key: 'k',
        value: 1,
        invokedAt: time,
        attempts: 1,
      } as const;
      trace.publish({ ...made, time, type: 'invoke' });
      trace.publish({ kind: 'maintenance', name: 'kernel', time, change });
      trace.publish({ ...made, time: time + SECOND, type: change === 'begun' ? 'fail' : 'ok' });
    }
    expect(costs([]).kernel).toMatchObject({ requests: 1, lostRequests: 1 });
  });

  it('is what happened between its beginning and its end', () => {
    const { trace, costs, request } = world();
    const kernel = { kind: 'maintenance', name: 'kernel' } as const;
    request(9 * SECOND, SECOND / 2, 'fail');
    trace.publish({ ...kernel, time: 10 * SECOND, change: 'begun' });
    trace.publish({ ...kernel, time: 10 * SECOND, node: 0, change: 'draining' });
    request(20 * SECOND, SECOND, 'ok');
    request(30 * SECOND, SECOND, 'fail');
    trace.publish({ ...kernel, time: 70 * SECOND, node: 0, change: 'done' });
    trace.publish({ ...kernel, time: 70 * SECOND, node: 1, change: 'draining' });
    // Made before it was over, and over after that.
    request(129 * SECOND, 5 * SECOND, 'fail');
    trace.publish({ ...kernel, time: 130 * SECOND, node: 1, change: 'done' });
    trace.publish({ ...kernel, time: 130 * SECOND, change: 'over' });
    request(140 * SECOND, SECOND, 'fail');
    const place = (zone: string, ...runs: ProbePlace['runs']): ProbePlace => ({
      client: 'probes',
      service: 'store',
      node: 8,
      zone,
      every: SECOND,
      timeout: SECOND,
      runs,
    });
    const places = [
      place('a', { outcome: 'fail', start: 5 * SECOND, end: 20 * SECOND }),
      place('b', { outcome: 'ok', start: 0, end: period.end }),
    ];
    expect(costs(places)).toEqual({
      kernel: {
        what: 'maintenance kernel',
        outcome: 'done',
        startSeconds: 10,
        seconds: 120,
        requests: 3,
        lostRequests: 2,
        machineHours: 120 / 3600,
        downSeconds: 5,
      },
    });
  });

  it('is told of a change that cannot go on, with what it waits for', () => {
    const { trace, costs } = world();
    const kernel = { kind: 'maintenance', name: 'kernel' } as const;
    trace.publish({ ...kernel, time: MINUTE, change: 'begun' });
    trace.publish({ ...kernel, time: 2 * MINUTE, change: 'waiting', detail: 'n3 is down' });
    expect(costs([]).kernel).toMatchObject({ outcome: 'not over', seconds: 19 * 60, waitsFor: 'n3 is down' });
  });

  it('counts second servers of a release, and replicas beyond those that there are to be', () => {
    const { trace, costs } = world();
    const release = { kind: 'release', service: 'web', release: 1 } as const;
    const first = { kind: 'instance', service: 'web', price: 1 } as const;
    const instance = { ...first, second: true } as const;
    for (const node of [0, 1]) trace.publish({ ...first, time: 0, node, change: 'ready' });
    trace.publish({ ...release, time: 0, change: 'begun' });
    trace.publish({ ...instance, time: MINUTE, node: 0, change: 'started' });
    trace.publish({ ...instance, time: MINUTE, node: 1, change: 'started' });
    trace.publish({ ...instance, time: 4 * MINUTE, node: 0, change: 'stopped' });
    trace.publish({ ...release, time: 10 * MINUTE, change: 'rolled-back' });
    trace.publish({ ...instance, time: 12 * MINUTE, node: 1, change: 'stopped' });
    // Two shards go for themselves, and share their machines.
    const order = { kind: 'reconfiguration', order: 1, running: [] } as const;
    for (const service of ['store/1', 'store/2'])
      trace.publish({ ...order, service, time: 0, change: 'begun', surplus: 1 });
    trace.publish({ ...order, service: 'store/1', time: 6 * MINUTE, change: 'done', surplus: 0 });
    trace.publish({ ...order, service: 'store/2', time: 12 * MINUTE, change: 'done', surplus: 0 });
    const { 'web.release-1': web, 'store.run-on-1': store } = costs([]);
    expect(web).toMatchObject({ outcome: 'rolled back', seconds: 600 });
    expect(web.machineHours).toBeCloseTo((2 * 3 + 8) / 60, 12);
    expect(store).toMatchObject({ outcome: 'done', seconds: 720 });
    expect(store.machineHours).toBeCloseTo(12 / 60, 12);
  });
});
