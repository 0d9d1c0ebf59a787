/** `fivenines compare FILE`: variants of one scenario over the same seeds, and which of their differences are real. */

import type { CommandModule } from 'yargs';
import { COMPARE_OPTIONS, type CompareArguments } from '../../host/commands/compare/compare-arguments.ts';
import { compareFiles } from '../../host/commands/compare/compare-files.ts';
import { type CompareOutput, outputToJson } from '../../host/commands/compare/compare-output.ts';
import { oneWord } from '../../host/commands/parts/options.ts';
import { colorWanted } from '../../host/process/line-aside.ts';
import { valuesToCsv } from '../../report/comparison/comparison-files.ts';
import { renderTippingMap, tippingToCsv } from '../../report/comparison/tipping-report.ts';
import { classRankingToCsv, renderClassRanking } from '../../report/text/class-ranking.ts';
import { renderComparison } from '../../report/text/comparison.ts';
import { printParts, widthOf } from '../terminal.ts';
import { terminalCaller } from '../terminal-caller.ts';

export const compareCommand: CommandModule<object, CompareArguments> = {
  command: 'compare <file> [more..]',
  describe: 'Compare variants of a scenario over the same seeds; without any, find remedies for its losses',
  builder: (yargs) =>
    yargs
      .positional('file', oneWord('Scenario file (- for standard input)'))
      .positional('more', {
        type: 'string',
        array: true,
        describe: 'With --algorithms: further scenarios, for one ranking over all',
      })
      .options(COMPARE_OPTIONS)
      .example('$0 compare a.yaml', 'Find remedies, if the file has no `compare:`')
      .example(
        '$0 compare a.yaml --change "pre-vote:services.store.options.preVote=true"',
        'Measure what one change buys',
      )
      .example('$0 compare a.yaml --vary services.store.consensus=raft,multi-paxos', 'Compare two protocols')
      .example(
        '$0 compare a.yaml --vary "clients.web.arrivals={poisson: 100/s},{poisson: 200/s}"',
        'Vary any YAML value',
      )
      .example(
        '$0 compare a.yaml --vary services.store.options.heartbeatInterval=50ms..250ms:5',
        'Vary over evenly spaced values',
      )
      .example('$0 compare a.yaml --vary services.web.instances=2..200', 'Find how many servers meet `expect`')
      .example('$0 compare lab.yaml --algorithms hand-ins', 'Rank the algorithms that a class has written')
      .example('$0 compare a.yaml b.yaml --algorithms hand-ins', 'Rank them over several scenarios')
      .epilogue(
        '--until stops adding seeds when the spread happens to look small, so its 95 % intervals contain the true mean slightly less often (93.6 % in the worst measured case). It checks the intervals after 10 seeds, and again each time the number of seeds has grown by 50 %.',
      ) as never,
  handler: compare,
};

async function compare(args: CompareArguments): Promise<void> {
  process.exitCode = await compareFiles(args, {
    ...terminalCaller([args.file, ...(args.more ?? [])]),
    onAnswer(output, path) {
      if (args.json) return printParts(outputToJson(output));
      if (args.csv) return printParts(outputToCsv(output));
      const label = output.kind === 'class ranking' ? 'Ranking' : 'Report';
      return printParts([renderOutput(output, !args.full), path === undefined ? '' : `${label.padEnd(10)}${path}\n`]);
    },
  });
}

function outputToCsv(output: CompareOutput): Iterable<string> {
  if (output.kind === 'comparison') return valuesToCsv(output.comparison);
  return [output.kind === 'tipping map' ? tippingToCsv(output.map) : classRankingToCsv(output.ranking)];
}

function renderOutput(output: CompareOutput, isBrief: boolean): string {
  const style = { color: colorWanted(process.stdout), width: widthOf(process.stdout), isBrief };
  if (output.kind === 'comparison') return renderComparison(output.comparison, style);
  return output.kind === 'tipping map'
    ? renderTippingMap(output.map, style.width)
    : renderClassRanking(output.ranking, style);
}
