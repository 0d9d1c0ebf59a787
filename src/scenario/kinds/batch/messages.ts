/** The messages about services of kind `batch` in scenario files. */
import { say } from '../../problems/phrases.ts';

export const batchMessages = {
  callOfBatch: (service: string) =>
    say('conflict', `${service} is a batch cluster: it runs jobs and answers no calls`, {
      expected: 'a pool or a replicated store',
    }),
  tooManyJobs: (service: string, work: string, capacity: string) =>
    say('questionable', `${service} is offered jobs that keep ${work} busy, and has ${capacity}`, {
      expected: 'fewer or shorter jobs or more machines, unless overload is what it is about',
    }),
  // Clients.
  clientOfBatch: (service: string) =>
    say('conflict', `${service} is a batch cluster: it runs jobs and answers no clients`, {
      expected: 'a pool or a replicated store here, or a class of jobs under jobs',
    }),
};
