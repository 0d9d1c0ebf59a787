/** Egalitarian processor sharing. The server divides its cores, so this discipline only orders the requests beyond `concurrency`. */
import type { QueueingDiscipline } from './discipline.ts';
import { fifo } from './fifo.ts';

export const processorSharing: QueueingDiscipline = {
  name: 'processor-sharing',
  summary: 'gives each request in progress an equal share of the cores, as time slices without overhead would',
  source: 'L. Kleinrock, "Time-shared systems: a theoretical treatment", 1967',
  sharesCores: true,
  options: {},
  create: fifo.create,
};
