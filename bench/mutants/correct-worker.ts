/** A thread of `correct.ts`: one configuration a task. */

import './register-examples.ts';
import { serveTasks } from '../../src/host/campaigns/threads/serve-tasks.ts';
import type { DiscoveredMessages } from '../../src/search/hunt/discover-message-kinds.ts';
import type { Upgrade } from '../../src/search/hunt/hunt-space.ts';
import { findHunted } from '../../src/search/hunt/hunted-algorithm.ts';
import { type FalseReport, huntCorrect } from './hunt-correct.ts';

export interface ConfigurationTask {
  readonly protocol: string;
  readonly upgrade?: Upgrade;
  readonly messages: DiscoveredMessages;
  readonly seed: number;
  readonly runs: number;
}

serveTasks(({ protocol, upgrade, messages, seed, runs }: ConfigurationTask): readonly FalseReport[] => {
  const known = findHunted(protocol);
  if (known === undefined) throw new RangeError(`unknown consensus protocol: ${protocol}`);
  return huntCorrect(known, { ...messages, ...(upgrade === undefined ? {} : { upgrade }) }, seed, runs);
});
