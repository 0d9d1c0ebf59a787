/** What members of a group take each other for. */
import type { SuspicionObservation } from '../../kernel/observation.ts';
import { nameOf, ofKind, type RecordedRun } from './recorded-run.ts';
import type { TraceLine } from './trace-line.ts';

export const describeSuspicion = (run: RecordedRun, { by, node, change }: SuspicionObservation): string =>
  `${nameOf(run, by)} takes ${nameOf(run, node)} for ${change === 'cleared' ? 'well' : change}`;

export const tellSuspicions = (run: RecordedRun): TraceLine[] =>
  ofKind(run, 'suspicion').map((about) => ({
    ...{ time: about.time, about, node: about.by, subject: 'election' },
    text: describeSuspicion(run, about),
    routine: about.change === 'suspected',
  }));
