/** The verdict on a student's rule. A page and the command line both call this, so they agree. It reads no clock. */
import type { StudentFile } from '../../../algorithms/one-function/source.ts';
import { show } from '../plain-data.ts';
import type { SystemReport } from '../search/search-system.ts';
import { SerialSearch } from '../search/serial-search.ts';
import type { SystemDefinition } from '../system.ts';
import { DEFAULT_LAB_RUNS, type ProtocolLab } from './protocol-lab.ts';
import { withRule } from './with-rule.ts';

export interface RuleSearch {
  /** Default: 1. */
  readonly seed?: number;
  /** Default: those of the lab. */
  readonly runs?: number;
  /** Called after every run, and often while a failure is shrunk. */
  onProgress?(runs: number, isShrinking: boolean): void;
}

/** The rule has thrown, or has returned something that it must not. `cause` is that error. */
export class RuleError extends Error {
  /** The arguments of that call: `me = {term: 1}`. */
  readonly given: string;

  constructor(cause: unknown, given: string) {
    super(cause instanceof Error ? cause.message : `it throws ${show(cause)}`, { cause });
    this.given = given;
  }
}

export interface JudgedRule {
  /** The lab's definition with the rule in it. */
  readonly system: SystemDefinition;
  readonly report: SystemReport;
}

/** Throws RuleError, or BadSystem. */
export function judgeRule(lab: ProtocolLab, file: StudentFile, options: RuleSearch = {}): JudgedRule {
  const { seed, runs = lab.runs ?? DEFAULT_LAB_RUNS, onProgress } = options;
  let failure: RuleError | undefined;
  const system = withRule(lab, file, (error, given) => {
    const named = Object.entries(given).map(([name, value]) => `${name} = ${show(value)}`);
    failure ??= new RuleError(error, named.join(', '));
  });
  const search = new SerialSearch(system, { seed });
  while (search.runs < runs && !search.hasFailed) {
    search.advance();
    if (failure !== undefined) throw failure;
    onProgress?.(search.runs, false);
  }
  const report = search.conclude(() => {
    onProgress?.(search.runs, true);
    return false;
  });
  return { system, report };
}
