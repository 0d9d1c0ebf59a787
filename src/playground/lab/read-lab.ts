/** Reads the scenario that a reader has edited. */
import type { ScenarioSource } from '../../scenario/files/scenario-source.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import type { Problem } from '../../scenario/problems/problem.ts';
import { type LabSpec, labSpecOf } from './lab-spec.ts';

/** A problem in an editor's text. Lines and columns count from 1. */
export interface TextProblem {
  /** Absent: the text as a whole. */
  readonly line?: number;
  readonly column?: number;
  readonly length?: number;
  readonly message: string;
  readonly isWarning?: boolean;
}

export interface ReadLab {
  readonly problems: readonly TextProblem[];
  /** Absent if a problem is an error. */
  readonly lab?: {
    readonly title: string;
    readonly description: string;
    readonly spec: LabSpec;
    readonly metrics: readonly string[];
  };
}

const NOTHING_VARIED =
  'a lab needs something to compare: add a line such as `compare: {vary: {services.web.balancer: [random, round-robin]}}`';

export function readLab(source: ScenarioSource): ReadLab {
  const inText = ({ file, line, column, length, message, expected, suggestion }: Problem): TextProblem => {
    const hint = suggestion ? `; did you mean ${suggestion}?` : expected ? `; expected ${expected}` : '';
    return file === source.name
      ? { line, column, length, message: message + hint }
      : { message: `${file}:${line}: ${message}${hint}` };
  };
  const parsed = parseScenario(source);
  if (!parsed.ok) return { problems: parsed.problems.map(inText) };
  const { name: title, description, compare } = parsed.scenario;
  if (compare === undefined) return { problems: [{ message: NOTHING_VARIED }] };
  return {
    // A setting may have no effect in the file, but in its variants.
    problems: parsed.warnings.flatMap((each) =>
      each.code === 'no-effect' ? [] : { ...inText(each), isWarning: true },
    ),
    lab: { title, description, spec: labSpecOf(source, compare), metrics: [...parsed.metrics.keys()] },
  };
}
