/** The queueing disciplines by name. Plug-ins add theirs before a scenario is read. */
import { createPolicyRegistry } from '../policy-registry.ts';
import { codel } from './codel.ts';
import type { QueueingDiscipline } from './discipline.ts';
import { fifo } from './fifo.ts';
import { lifo } from './lifo.ts';
import { priority } from './priority.ts';
import { processorSharing } from './processor-sharing.ts';
import { srpt } from './srpt.ts';

const registry = createPolicyRegistry<QueueingDiscipline>('a queueing discipline', [
  fifo,
  lifo,
  priority,
  codel,
  processorSharing,
  srpt,
]);

export const queueingDisciplines: ReadonlyMap<string, QueueingDiscipline> = registry.byName;

/** Throws if the name is taken, a required member is missing, or a metric is declared wrongly. */
export const registerQueueing = registry.register;

/** Throws a RangeError for an unknown name. */
export const disciplineNamed = registry.named;
