/** Inputs with only the fields that the unit under test reads. Times are in seconds. */

import { expect } from 'vitest';
import { createHistogram } from '../../../src/core/statistics/histogram.ts';
import { watchFaultSources } from '../../../src/engine/measure/causes/fault-sources.ts';
import type { Cause } from '../../../src/engine/measure/incidents/causes.ts';
import { watchFaults } from '../../../src/engine/measure/incidents/fault-log.ts';
import type { Condition } from '../../../src/engine/measure/incidents/health.ts';
import { createScript, micros, type Script } from './script.ts';

export const stub = <T>(fields: object): T => fields as T;

export const emit = ({ trace }: Script, kind: string, at: number, fields: object): void =>
  trace.publish(stub({ kind, time: micros(at), ...fields }));

export const during = (start: number, end: number) => ({ start: micros(start), end: micros(end) });

export const secondsSpan = (startSeconds: number, endSeconds: number) => ({ startSeconds, endSeconds });

export const near = (value: number) => expect.closeTo(value, 6);

export const USERS = { client: 'users', probe: false };

export function histogramWith(...values: number[]) {
  const histogram = createHistogram();
  for (const value of values) histogram.record(value);
  return histogram;
}

const DEGRADATIONS: Readonly<Record<string, Cause>> = {
  partition: 'partition',
  delay: 'network degradation',
  'slow-cpu': 'overload',
  'slow-disk': 'disk stall',
  'full-disk': 'disk full',
};

export type ScriptedFault = readonly [kind: string, nodes: number[], start: number, end?: number, more?: object];

export const MILD = { isMild: true };

/** Both logs of these faults. Each describes itself by its kind and nodes: `crash 1,2`. */
export function scriptFaults(...list: readonly ScriptedFault[]) {
  const script = createScript();
  const degradationOf = (kind: string) => DEGRADATIONS[kind];
  const isMild = (fault: object) => 'isMild' in fault;
  const faults = watchFaults(script.trace, degradationOf, isMild);
  const find = watchFaultSources(script.trace, degradationOf, isMild);
  const events = list.flatMap(([fault, nodes, start, end = Infinity, more], id) => {
    const fields = { id, fault, nodes, description: `${fault} ${nodes}`, ...more };
    return [
      { ...fields, phase: 'start', at: start },
      { ...fields, phase: 'end', at: end },
    ];
  });
  for (const event of events.filter(({ at }) => at < Infinity).sort((a, b) => a.at - b.at))
    emit(script, 'fault', event.at, event);
  return { script, faults, find };
}

export const downAt = (at: number, cause: Cause, more = {}): Condition => ({
  time: micros(at),
  state: 'down',
  cause,
  ...more,
});

export const degradedAt = (at: number, cause: Cause, more = {}): Condition =>
  downAt(at, cause, { state: 'degraded', ...more });

export const servingAt = (at: number): Condition => ({ time: micros(at), state: 'serving' });
