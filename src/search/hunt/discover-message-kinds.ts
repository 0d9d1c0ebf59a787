/** Discovers the message kinds of a protocol by observing a few runs with faults. */

import { getOrCreate } from '../../core/get-or-create.ts';
import { MESSAGE_STORM } from '../../simulation/event-limit.ts';
import type { HuntSpace } from './hunt-space.ts';
import { isElection } from './hunted-algorithm.ts';
import { buildPlan } from './plan-source.ts';
import { runPlan } from './run-plan.ts';

const RUNS = 24;
/**
 * The prefix of messages between clients and the store. They do not concern a protocol, but are all that an election
 * recipe sends.
 */
const OF_CLIENTS = 'store/';

export type DiscoveredMessages = Required<Pick<HuntSpace, 'messageKinds' | 'carriers'>>;

export const NO_MESSAGES: DiscoveredMessages = { messageKinds: [], carriers: [] };

/**
 * In alphabetical order; the same for the same space. Commands make messages longer, so that a kind of which some are
 * longer than others is taken to carry them.
 */
export function discoverMessageKinds(space: Omit<HuntSpace, keyof DiscoveredMessages>): DiscoveredMessages {
  const sizes = new Map<string, { min: number; max: number }>();
  for (let seed = 0; seed < RUNS; seed++) {
    const { violations } = runPlan(buildPlan({ ...space, ...NO_MESSAGES }, { seed }), {
      reportsStorms: true,
      coversBranches: false,
      watch: (trace) =>
        trace.subscribe('message', ({ message, bytes }) => {
          const size = getOrCreate(sizes, message.kind, () => ({ min: bytes, max: bytes }));
          size.min = Math.min(size.min, bytes);
          size.max = Math.max(size.max, bytes);
        }),
    });
    // Such a run takes as long as a thousand others, and the hunt will tell of it.
    if (violations.some(({ property }) => property === MESSAGE_STORM)) break;
  }
  const messageKinds = [...sizes.keys()]
    .filter((kind) => kind.startsWith(OF_CLIENTS) === isElection(space.protocol))
    .sort();
  const carriers = messageKinds.filter((kind) => {
    const { min, max } = sizes.get(kind) ?? { min: 0, max: 0 };
    return max > min;
  });
  return { messageKinds, carriers };
}
