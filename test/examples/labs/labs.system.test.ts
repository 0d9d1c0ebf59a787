/** The labs give marks: every right rule must pass, and the search must refute every wrong one. */

import { existsSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import paxosValue from '../../../examples/labs/paxos-value.ts';
import quorums from '../../../examples/labs/quorums.ts';
import raftCommit from '../../../examples/labs/raft-commit.ts';
import raftVote from '../../../examples/labs/raft-vote.ts';
import { type FileFactory, type StudentFile, scriptOf } from '../../../src/algorithms/one-function/source.ts';
import { getOrCreate } from '../../../src/core/get-or-create.ts';
import { validSystem } from '../../../src/search/protocols/define-system.ts';
import { judgeRule, type RuleSearch, type RuleVerdict } from '../../../src/search/protocols/lab/judge-rule.ts';
import {
  DEFAULT_LAB_RUNS,
  outlineOf,
  type ProtocolLab,
  validLab,
} from '../../../src/search/protocols/lab/protocol-lab.ts';
import { withRule } from '../../../src/search/protocols/lab/with-rule.ts';
import { propertiesOf } from '../../../src/search/protocols/properties.ts';
import { SerialSearch } from '../../../src/search/protocols/search/serial-search.ts';
import { breadth } from '../../full.ts';
import { RULES } from './rules.ts';

/** Each lab, with the counterexample of its starter. */
const LABS = [
  {
    name: 'raft-vote',
    definition: raftVote,
    property: 'leader-completeness',
    detail: /^server\d leads term 2 without the committed entry 1 of term 1$/,
    stepsMax: 9,
  },
  {
    name: 'raft-commit',
    definition: raftCommit,
    property: 'leader-completeness',
    detail: /^server\d leads term \d without the committed entry 1 of term 1$/,
    stepsMax: 20,
  },
  {
    name: 'paxos-value',
    definition: paxosValue,
    property: 'agreement',
    detail: /^peer\d has learned that \w+ is chosen, and peer\d that \w+ is chosen$/,
    stepsMax: 13,
  },
  {
    name: 'quorums',
    definition: quorums,
    property: 'fresh-reads',
    detail: /^a read at replica\d ended with version 0, although it began after a read at replica\d ended/,
    stepsMax: 9,
  },
] as const;

/** The starter of `quorums` has two bugs, and this seed meets the missing write-back first. */
const SEEDS: Readonly<Record<string, number>> = { quorums: 2 };
const RUNS_OF_RIGHT_RULES = breadth({ ci: 50, full: 600 });

function fileOf(lab: ProtocolLab, text: string): StudentFile {
  const factory = new Function(`return ${scriptOf(text, lab.rule.name)}`)() as FileFactory;
  return { factory, log: () => {} };
}

const verdicts = new Map<string, RuleVerdict>();

/** Tests of the same rule share its search. */
const verdictOn = (lab: ProtocolLab, text: string, search?: RuleSearch): RuleVerdict =>
  getOrCreate(verdicts, JSON.stringify([lab.title, text, search]), () => judgeRule(lab, fileOf(lab, text), search));

function reportOn(lab: ProtocolLab, text: string, search?: RuleSearch) {
  const judged = verdictOn(lab, text, search);
  return judged.verdict === 'failed' ? expect.fail(judged.error.message) : judged.report;
}

/** Searches half of the lab's runs, to keep a margin, and does not shrink. */
function violatedBy(lab: ProtocolLab, text: string): string | undefined {
  const search = new SerialSearch(withRule(lab, fileOf(lab, text), {}), {});
  while (search.runs < (lab.runs ?? DEFAULT_LAB_RUNS) / 2 && !search.hasFailed) search.advance();
  return search.chunk.failure?.property;
}

/** The paths of the numbers, texts and nulls in a value. A list of them counts as one field. */
function pathsOf(value: unknown, path: string): string[] {
  if (typeof value !== 'object' || value === null) return [path];
  if (!Array.isArray(value)) return Object.entries(value).flatMap(([key, part]) => pathsOf(part, `${path}.${key}`));
  return [path, ...value.filter((item) => typeof item === 'object').flatMap((item) => pathsOf(item, `${path}[…]`))];
}

describe.each(LABS)('the lab $name', ({ name, definition, property, detail, stepsMax }) => {
  const lab = validLab(definition);
  const { right, wrong } = RULES[name];

  it('has a question, three hints, its sources and a label for every property', () => {
    expect(lab.title).toMatch(/\?$/);
    expect(lab.hints).toHaveLength(3);
    const isPresent = (source: string): boolean =>
      existsSync(new URL(`../../../examples/labs/${source}`, import.meta.url));
    expect(lab.sources?.map(isPresent)).toEqual([true]);
    expect(Object.keys(lab.properties ?? {})).toEqual(propertiesOf(outlineOf(lab)));
  });

  it('describes exactly the fields that the rule gets', () => {
    const { factory, log } = fileOf(lab, Object.values(right)[0]);
    const paths = new Set<string>();
    const watching: FileFactory = (scope) => {
      const rule = factory(scope) as (...given: unknown[]) => unknown;
      return (...given: unknown[]) => {
        for (const path of lab.rule.parameters.flatMap((parameter, i) => pathsOf(given[i], parameter))) paths.add(path);
        return rule(...given);
      };
    };
    judgeRule(lab, { factory: watching, log }, { runs: 10 });
    expect(new Set(Object.keys(lab.fields ?? {}))).toEqual(paths);
  });

  it('refutes its starter in a few steps', () => {
    const report = reportOn(lab, lab.starter, { seed: SEEDS[name] });
    if (report.verdict !== 'broken') expect.fail(`the verdict is ${report.verdict}`);
    expect(report.counterexample).toMatchObject({ property, detail: expect.stringMatching(detail) });
    expect(report.counterexample.steps.length).toBeLessThanOrEqual(stepsMax);
  });

  it('refutes a rule that never acts with a counterexample of liveness', () => {
    const report = reportOn(lab, wrong.passive.text);
    expect(report).toMatchObject({ verdict: 'broken', counterexample: { property: wrong.passive.violates[0] } });
  });

  it.each(Object.entries(right))('passes the rule: %s', (_title, text) => {
    const report = reportOn(lab, text, { runs: RUNS_OF_RIGHT_RULES });
    expect(report).toMatchObject({ verdict: 'passed', neverOccurred: [] });
  });

  it.each(Object.entries(wrong))('refutes the rule: %s', (_title, { text, violates }) => {
    expect(violates).toContain(violatedBy(lab, text));
  });
});

it('marks the read that does not write back, and not the later read that misses the value', () => {
  const lab = validLab(quorums);
  const judged = verdictOn(lab, lab.starter, { seed: SEEDS.quorums });
  expect(judged).toMatchObject({ walkthrough: { needed: [{ result: 'answer', instead: 'store' }] } });
});

it.each(LABS)('passes the solution of $name', ({ definition }) => {
  const lab = validLab(definition);
  const search = new SerialSearch(validSystem(lab.system(lab.solution ?? expect.fail())), {});
  while (search.runs < RUNS_OF_RIGHT_RULES && !search.hasFailed) search.advance();
  expect(search.hasFailed).toBe(false);
});
