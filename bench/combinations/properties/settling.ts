/** The warning about queues that have not settled. */
import type { Outcome } from '../simulate.ts';
import { type Finding, unless } from './finding.ts';

/** A healthy system has a light load and requests of milliseconds, so its queues settle well within the warm-up. */
export const hasSettled = ({ result }: Outcome): Finding[] =>
  unless(result.unsettled === undefined, 'a healthy system has settled', () => JSON.stringify(result.unsettled));

export const advisesSoundWarmup = ({ scenario, result: { unsettled, scenario: stored } }: Outcome): Finding[] =>
  unless(
    unsettled === undefined || (scenario.faults.length === 0 && unsettled.warmupSeconds > (stored.warmupSeconds ?? 0)),
    'an advised warm-up is longer, and is not for the waits of a fault',
    () => JSON.stringify(unsettled),
  );
