/** The terminal summary of a hunt: its throughput, and the pages and replay command of each finding. */

import { consensusProtocols } from '../algorithms/consensus/registry.ts';
import { replicationSchemes } from '../algorithms/replication/registry.ts';
import { escapeHidden } from '../core/sanitize-text.ts';
import { formatCount } from '../core/units/format-quantity.ts';
import { findingPages, type HuntFinding, type HuntResult } from '../host/campaigns/hunt/hunt-files.ts';
import { replayCommand } from '../host/process/command-text.ts';
import type { HuntSpace } from '../search/hunt/hunt-space.ts';
import { hasNoSuccess, type TriedCounts } from '../search/hunt/tried.ts';
import { labelledRows, listCounts } from '../search/protocols/messages.ts';
import { formatPace } from './terminal.ts';

/** `plugins`: as given on the command line. */
export async function huntSummary(result: HuntResult, plugins: readonly string[], space: HuntSpace): Promise<string> {
  const { runs, seconds, runsPerSecond, states, protocol, upgrade = [protocol], failures, findings } = result;
  const pace = `${formatPace(seconds)} s (${formatPace(runsPerSecond)} runs/s)`;
  const lines = [
    `${formatCount(runs)} runs of ${upgrade.join(' to ')} in ${pace}, ${formatCount(states)} states covered`,
  ];
  if (result.undecided) lines.push(`The histories of ${formatCount(result.undecided)} runs were too hard to check`);
  const known = Object.entries(result.tried?.knownCrashes ?? {}).map(
    ([text, count]) => `"${text}" ${formatCount(count)}`,
  );
  if (known.length > 0) lines.push(`Known crashes passed over: ${known.join(', ')}`);
  if (findings.length === 0)
    lines.push(
      result.interrupted
        ? 'Interrupted: the hunt is incomplete'
        : hasNoSuccess(result.tried)
          ? 'Inconclusive: no operation succeeded'
          : 'No violations found',
      ...triedLines(result.tried, space),
    );
  for (const finding of findings) lines.push('', ...(await findingLines(finding, plugins, space)));
  const broken = Object.entries(failures).map(([property, count]) => `${property} in ${formatCount(count)}`);
  if (broken.length > 0) lines.push('', `Runs with a violation: ${escapeHidden(broken.join(', '))}`);
  return `${lines.join('\n')}\n`;
}

function triedLines(tried: TriedCounts | undefined, { protocol, messageKinds, rangePlacements }: HuntSpace): string[] {
  if (tried === undefined) return [];
  // The leaders of a sharded store's ranges are not counted.
  const countsLeaders = consensusProtocols.has(protocol) && rangePlacements === undefined;
  const { operations, succeeded, faults, messages, leaderChanges } = tried;
  const declared = (consensusProtocols.get(protocol) ?? replicationSchemes.get(protocol))?.messages ?? [];
  const calls = Object.entries(operations).map(
    ([name, count]) => `${name} ${formatCount(succeeded[name] ?? 0)} of ${formatCount(count)}`,
  );
  return labelledRows([
    ['Succeeded', calls.join(', ')],
    ['Faults', listCounts(faults)],
    ['Leader changes', leaderChanges > 0 || countsLeaders ? formatCount(leaderChanges) : ''],
    ['Not delivered', [...new Set([...declared, ...messageKinds])].filter((kind) => !messages[kind]).join(', ')],
  ]);
}

async function findingLines(finding: HuntFinding, plugins: readonly string[], space: HuntSpace): Promise<string[]> {
  const { property, detail, file, decisions, shape, replayProblem, fullyShrunk } = finding;
  const { page, playground } = await findingPages(finding, plugins, space);
  return [
    `${property}  ${detail.split('\n')[0]}`,
    `  shape   ${shape}; ${decisions} step${decisions === 1 ? '' : 's'} (faults and operations)${fullyShrunk === false ? '; not fully shrunk' : ''}`,
    ...(page === undefined ? [] : [`  page    ${page}`]),
    `  play    ${'file' in playground ? playground.file : `no playable page was written: ${playground.missing}`}`,
    `  replay  ${replayCommand(file, plugins)}`,
    ...(replayProblem === undefined ? [] : [`  warning ${notReplayed(replayProblem)}`]),
  ];
}

const notReplayed = (problem: string): string =>
  `this finding does not replay: ${problem}. An algorithm may use a real clock, node:crypto or state outside its replicas; ` +
  'if none does, please report it';

/** One line per finding without a playground or a replay, for `--json`, which prints no summary. */
export async function missingPlaygrounds(
  { findings }: HuntResult,
  plugins: readonly string[],
  space: HuntSpace,
): Promise<string> {
  let text = '';
  for (const finding of findings) {
    if (finding.replayProblem !== undefined) text += `${finding.file}: ${notReplayed(finding.replayProblem)}\n`;
    const { playground } = await findingPages(finding, plugins, space);
    if ('missing' in playground) text += `${finding.file}: no playable page was written: ${playground.missing}\n`;
  }
  return text;
}
