/** A search for remedies in the terminal: the changes by verdict, each remedy as YAML, and last the budget and the method. */
import type { Comparison, RemedySearch, RemedyTrial } from '../../simulation/compare/comparison.ts';
import { goalFirst } from '../../simulation/compare/goal/cheapest-changes.ts';
import { groupOf } from '../../simulation/compare/remedies/assemble-remedies.ts';
import { extrapolationSentences } from '../comparison/messages.ts';
import { align, type Paint, plain, wrap, wrapName } from '../text/typeset.ts';
import {
  budgetSentences,
  costText,
  GROUP_TITLES,
  gainHeading,
  gainInterval,
  gainText,
  harmText,
  remedyMethod,
  shownGroupOf,
  trialsForGoal,
} from './messages.ts';

const NAME_WIDTH = 34;
const BRIEF_ROWS = 2;

function table(comparison: Comparison, search: RemedySearch, paint: Paint, isBrief: boolean): string[] {
  const hasSeeds = comparison.method?.name !== 'incidents' && !isBrief;
  const hasIntervals = !isBrief || (!comparison.goal && gainInterval(search.trials[0]) !== '');
  const last = (seeds: string, goal: string): string[] => [
    ...(hasSeeds ? [seeds] : []),
    ...(comparison.goal ? [goal] : []),
  ];
  const rowsOf = (trial: RemedyTrial): string[][] => {
    const harm = harmText(comparison, trial) || (trial.verdict === 'unconfirmed' && trial.caveat) || '';
    const lines = wrapName(harm === '' ? trial.name : `${trial.name} (${harm})`, NAME_WIDTH).map(
      (line, i) => (i === 0 ? '  ' : '    ') + line,
    );
    const seeds = String(trial.gain.runs);
    return [
      ...lines.slice(0, -1).map((line) => [line]),
      [
        ...lines.slice(-1),
        gainText(trial),
        hasIntervals ? gainInterval(trial) : '',
        costText(trial),
        ...last(seeds, trial.goal ?? ''),
      ],
    ];
  };
  const [first, second] = gainHeading(search);
  const rows = Object.entries(GROUP_TITLES).flatMap(([group, title]) => {
    const own = goalFirst(search.trials, comparison.changes).filter(
      (trial) => shownGroupOf(comparison, trial) === group,
    );
    const shown = isBrief ? own.slice(0, group === 'no gain' || group === 'harm' ? 0 : BRIEF_ROWS) : own;
    return shown.length === 0
      ? []
      : [
          [group === 'remedy' && trialsForGoal(comparison, search) ? 'Other remedies' : title],
          ...shown.flatMap(rowsOf),
        ];
  });
  if (rows.length === 0) return [];
  const heading = [
    ['', first, '', 'added cost'],
    ['', second, hasIntervals ? '95 % interval' : '', 'a year', ...last('seeds', 'goal')],
  ];
  return align([...heading, ...rows], ['left', 'right', 'right', 'right', 'right', 'right']).map((line, i) =>
    i < heading.length ? paint('dim', line) : line.startsWith(' ') ? line : paint('bold', line),
  );
}

export function remedySections(
  comparison: Comparison,
  search: RemedySearch,
  paint: Paint,
  width: number,
  isBrief = false,
): string[][] {
  const { trials, untried } = search;
  if (trials.length + untried.length === 0) return [];
  const gaining = trials.filter(
    ({ verdict, caveat }) =>
      verdict === 'remedy' || (verdict === 'unconfirmed' && !caveat && groupOf(trials[0]) !== 'remedy'),
  );
  const pasted = (trialsForGoal(comparison, search) ?? gaining)
    .slice(0, isBrief ? 1 : undefined)
    .map(({ name, caveat, yaml }) => [
      paint('dim', `# ${plain(name, 200)}${caveat ? ` (${caveat})` : ''}`),
      ...yaml.split('\n').map((line) => plain(line, Infinity)),
    ]);
  const rest = `--full shows all ${trials.length} changes${untried.length > 0 ? `, and ${untried.length} untried` : ''}.`;
  const closing = isBrief
    ? ['Verdicts at 95 % confidence.', ...extrapolationSentences(comparison), rest]
    : [...budgetSentences(comparison, search), remedyMethod(comparison)];
  return [
    trials.length > 0 ? table(comparison, search, paint, isBrief) : [],
    pasted.length > 0 ? [paint('bold', 'To try one, merge its keys into the scenario:')] : [],
    ...pasted,
    wrap(plain(closing.join(' '), 8000), width).map((line) => paint('dim', line)),
  ];
}
