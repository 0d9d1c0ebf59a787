/** The command that replays a counterexample of `explore`, or of the hunt of a system. */

import { last } from '../../host/commands/parts/options.ts';
import { asPath, commandText } from '../../host/process/command-text.ts';
import type { ExploreArguments } from './explore-arguments.ts';

export function exploreReplayCommand(
  args: Pick<ExploreArguments, 'file' | 'plugin' | 'protocol'>,
  steps: string,
): string {
  const protocol = last(args.protocol);
  return commandText([
    ...['explore', asPath(args.file), ...args.plugin.flatMap((plugin) => ['--plugin', asPath(plugin)])],
    ...(protocol === undefined ? [] : ['--protocol', protocol]),
    ...['--replay', asPath(steps)],
  ]);
}
