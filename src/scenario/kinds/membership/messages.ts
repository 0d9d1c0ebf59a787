/** The messages about services of kind `membership` in scenario files. */
import { say } from '../../problems/phrases.ts';

export const membershipMessages = {
  callOfMembers: (service: string) =>
    say('conflict', `${service} is a group of members that watch over each other: it cannot be called`, {
      expected: 'a pool or a replicated store',
    }),
};
