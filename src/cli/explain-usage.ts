/** Messages about a command line that cannot be parsed. */

import { nearestName } from '../core/nearest-name.ts';
import { UsageError } from '../host/process/usage-error.ts';

/** An unknown option that was probably meant as a value of the scenario. */
const SCENARIO_PATH = /^(duration|warmup|name|seed|runs|topology|services|clients|faults|alerts|repair|expect)$|\./;

/**
 * Improves a usage message of yargs with the nearest known name and with what is missing. `parser` supplies the options
 * that it knew when it failed.
 */
export function explainUsage(message: string, parser: unknown, commands: readonly string[]): string {
  if (message.startsWith('Not enough non-option arguments')) {
    const command = process.argv[2];
    if (command === 'merge') return 'merge needs the folders of all shards: fivenines merge reports/five-nines-*-of-8';
    if (command === 'report')
      return 'report needs the output folder of run or compare: fivenines report reports/five-nines';
    if (command === 'linearizable') return 'linearizable needs a history: fivenines linearizable history.jsonl';
    if (command === 'isolation')
      return 'isolation needs a history: fivenines isolation history.edn --model serializable';
    if (command === 'maelstrom') return 'maelstrom needs an action: fivenines maelstrom test -w echo --bin echo.js';
    if (command === 'go') return 'go needs an action: fivenines go test ./raft --seeds 100';
    if (command === 'load') return 'load needs a recorded file: fivenines load access.log';
    if (command === 'grade') return 'grade needs a lab and a file or a folder: fivenines grade raft-vote mine.js';
    if (command === 'eject') return 'eject needs an algorithm and a new folder: fivenines eject raft my-raft';
    return `${command} needs a scenario file: fivenines ${command} scenarios/five-nines.yaml`;
  }
  const unknown = /^Unknown arguments?: (.+)$/.exec(message)?.[1].split(', ')[0];
  if (unknown === undefined) return message;
  if (unknown === 'set')
    return 'this command has no --set: `fivenines validate --print --set …` prints the changed scenario';
  const known = Object.keys((parser as { getOptions(): { key: Record<string, unknown> } }).getOptions().key);
  const option = nearestName(unknown, known);
  if (option !== undefined) return `unknown option --${unknown}: did you mean --${option}?`;
  // yargs reports a stray word and an unknown option in the same way. Only the command line distinguishes them.
  const written = process.argv
    .map((word) => word.split('=')[0])
    .find((word) =>
      [`--${unknown}`, ...(process.argv[2] === 'go' ? [`-${unknown}`] : []), `--no-${unknown}`].includes(word),
    );
  if (written !== undefined) {
    const hint =
      known.includes('set') && SCENARIO_PATH.test(unknown)
        ? `to override a scenario value, use --set ${unknown}=…`
        : '--help lists the options of this command';
    return `unknown option ${written}: ${hint}`;
  }
  const command = nearestName(unknown, commands);
  return command !== undefined
    ? `unknown command ${unknown}: did you mean ${command}?`
    : `unknown argument: ${unknown}`;
}

/** Web pages turn hyphens into dashes. Such an option would pass for a file, or for an argument of a Maelstrom node. */
export function refuseTypographicDashes(words: readonly string[]): void {
  for (const word of words) {
    const [, dashes = '', name] = /^([\p{Dash}]+)(\p{L}.*)$/u.exec(word) ?? [];
    if (!/[^-]/.test(dashes)) continue;
    const option = `${/^.(=|$)/.test(name) ? '-' : '--'}${name}`;
    throw new UsageError(
      `"${word}" begins with a typographic dash, as web pages print it: type ${option} with plain hyphens`,
    );
  }
}
