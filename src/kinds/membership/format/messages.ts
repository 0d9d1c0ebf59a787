/** The messages about services of kind `membership` in scenario files. */
import { say } from '../../../scenario/problems/phrases.ts';

export const membershipMessages = {
  callOfMembers: (service: string) =>
    say('conflict', `${service} is a membership group: it cannot be called`, {
      expected: 'a pool or a replicated store',
    }),
};
