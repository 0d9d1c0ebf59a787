/** What attributing downtime costs where there is ten times as much of everything: counted, not timed. */

import { expect, it } from 'vitest';
import { createTrace } from '../../../../src/engine/kernel/trace.ts';
import { watchFaults } from '../../../../src/engine/measure/incidents/fault-log.ts';
import { watchLeaderless } from '../../../../src/engine/measure/incidents/leaderless.ts';
import { changeNode } from '../script.ts';

it('does not ask of every server whether it reaches every other, where any of them is enough', () => {
  const trace = createTrace();
  const servers = Array.from({ length: 1000 }, (_, node) => node);
  let asked = 0;
  const connected = (): boolean => {
    asked++;
    return true;
  };
  const options = { service: 'web', voters: servers, needed: 1, connected, machines: new Set([1000]) };
  const log = watchLeaderless(trace, options);
  changeNode(trace, 'web', 1, 0, 'crash');
  changeNode(trace, 'web', 2, 0, 'restart');
  log.settle(Number.POSITIVE_INFINITY);
  expect(log.conditions.map(({ time, cause }) => [time, cause])).toEqual([
    [1, 'replica down'],
    [2, undefined],
  ]);
  // Twice, both ways between the client's machine and the servers.
  expect(asked).toBeLessThanOrEqual(4000);
});

it('asks once of each fault what it does, and finds the one that was there', () => {
  const trace = createTrace();
  let asked = 0;
  const log = watchFaults(trace, (kind) => {
    asked++;
    return kind === 'delay' ? 'network degradation' : undefined;
  });
  for (let id = 0; id < 100; id++) {
    const fault = {
      kind: 'fault',
      id,
      fault: id % 2 === 0 ? 'delay' : 'crash',
      description: `${id}`,
      nodes: [],
    } as const;
    trace.publish({ ...fault, time: 10 * id, phase: 'start' });
    trace.publish({ ...fault, time: 10 * id + 5, phase: 'end' });
  }
  const found = Array.from({ length: 100 }, (_, id) => log.degradation(10 * id, 10 * id + 1, new Set([0]))?.fault.id);
  expect(found).toEqual(Array.from({ length: 100 }, (_, id) => (id % 2 === 0 ? id : undefined)));
  expect(asked).toBe(100);
});
