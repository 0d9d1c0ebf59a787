/** A script that can also publish observations with only the fields that a measure reads. Times in seconds. */
import { expect } from 'vitest';
import type { ObservationKind } from '../../../src/engine/kernel/observation.ts';
import { createScript, micros } from './script.ts';

export function sparseScript() {
  const script = createScript();
  const publish = (at: number, kind: ObservationKind, fields: object): void =>
    script.trace.publish({ kind, time: micros(at), service: 'store', ...fields } as never);
  return { ...script, operation: script.operation.bind(script), publish };
}

/** Matches a number up to rounding errors. */
export const near = (value: number) => expect.closeTo(value, 9);
