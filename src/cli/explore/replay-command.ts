/** The command that replays a counterexample of `explore`, or of the hunt of a system. */

import type { ReplayText } from '../../host/campaigns/explore/write-counterexample.ts';
import { last } from '../../host/commands/parts/options.ts';
import { asPath, commandText } from '../../host/process/command-text.ts';
import type { ExploreArguments } from './explore-arguments.ts';

export function exploreReplay(args: Pick<ExploreArguments, 'file' | 'plugin' | 'protocol'>): ReplayText {
  const protocol = last(args.protocol);
  return (steps, spell = asPath) =>
    commandText([
      ...['explore', asPath(spell(args.file)), ...args.plugin.flatMap((plugin) => ['--plugin', asPath(spell(plugin))])],
      ...(protocol === undefined ? [] : ['--protocol', protocol]),
      ...['--replay', asPath(spell(steps))],
    ]);
}
