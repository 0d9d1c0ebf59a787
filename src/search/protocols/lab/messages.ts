/** What the page of a protocol lab and `fivenines grade` both say. */
import type { WantedExport } from '../../../algorithms/one-function/source.ts';
import { formatCount } from '../../../core/units/format-quantity.ts';
import { describeViolation } from '../../../report/walkthrough/messages.ts';
import { counted } from '../../explore/messages.ts';
import { rangesOf } from '../layout.ts';
import type { SystemReport } from '../search/search-system.ts';
import type { SystemDefinition, SystemFault } from '../system.ts';
import type { RuleVerdict } from './judge-rule.ts';
import type { ProtocolLab } from './protocol-lab.ts';

const FAULT_WORDS: Readonly<Record<SystemFault, readonly [one: string, many: string]>> = {
  crash: ['crash', 'crashes'],
  partition: ['partition', 'partitions'],
  loss: ['lost message', 'lost messages'],
  duplicate: ['duplicated message', 'duplicated messages'],
  'clock-skew': ['clock jump', 'clock jumps'],
  'clock-drift': ['drifting clock', 'drifting clocks'],
  pause: ['pause', 'pauses'],
  'failed-write': ['failed write', 'failed writes'],
  'permanent-crash': ['permanent crash', 'permanent crashes'],
};

const listed = (items: readonly string[]): string => new Intl.ListFormat('en-GB').format(items);

/** `on 3 to 5 nodes, with late messages and crashes`. */
export function describeConditions(system: SystemDefinition, injected: readonly SystemFault[]): string {
  const [min, max] = (['min', 'max'] as const).map((end) => rangesOf(system).reduce((sum, role) => sum + role[end], 0));
  const faults = ['late messages', ...injected.map((fault) => FAULT_WORDS[fault][1])];
  return `on ${min === max ? '' : `${min} to `}${counted(max, 'node')}, with ${listed(faults)}`;
}

/** How much a search has tried. */
export function describeEffort({ tried }: SystemReport): string {
  const { ok = 0 } = tried.operations;
  const faults = Object.entries(tried.faults).map(([fault, count]) =>
    counted(count, ...FAULT_WORDS[fault as SystemFault]),
  );
  const successes = ok > 0 ? [counted(ok, 'successful operation')] : [];
  return `The runs had ${listed([counted(tried.steps, 'step'), ...successes, ...faults])}.`;
}

/** One sentence. */
export function describeVerdict(judged: Exclude<RuleVerdict, { verdict: 'failed' }>): string {
  if (judged.verdict === 'passed') return `The search found no violation in ${counted(judged.report.runs, 'run')}.`;
  if (judged.verdict === 'inconclusive')
    return `The search is inconclusive after ${counted(judged.report.runs, 'run')}: ${judged.reason}.`;
  return `${describeViolation(judged.walkthrough)}.`;
}

export const describeFinding = ({ runs }: SystemReport): string =>
  `The search found it in run ${formatCount(runs)}, and removed the steps that it does not need.`;

export const wantedRule = ({ rule }: Pick<ProtocolLab, 'rule'>): WantedExport => ({
  functionName: rule.name,
  noun: 'file',
});

export const NO_PROOF = 'That is evidence, and no proof.';
