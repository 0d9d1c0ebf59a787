import { describe, expect, it } from 'vitest';
import { openRunJournal, type RunJournalOptions } from '../../../../src/host/campaigns/journal/run-journal.ts';
import { OutputFolder } from '../../../../src/host/files/output/output-folder.ts';
import { parseScenario } from '../../../../src/scenario/parse-scenario.ts';
import type { FinishedRun } from '../../../../src/simulation/assemble-result.ts';
import { SMALL, temporaryFolder } from '../../../cli/fivenines.ts';

type Call = Partial<RunJournalOptions> & { readonly text?: string };

function open(folder: string, { text = SMALL, ...options }: Call = {}) {
  const parsed = parseScenario({ name: 'small.yaml', text, sha256: String(text.length) });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  const usual = { version: '1', engine: 'e', overrides: [], plugins: [], skip: true, timelineSeed: 7, resume: true };
  return openRunJournal({ folder: new OutputFolder(folder), scenario: parsed.scenario, ...usual, ...options });
}

/** Seed 7 with its timeline, and seed 8 without. */
function folderWithTwoRuns(): string {
  const folder = temporaryFolder();
  const { append } = open(folder);
  for (const result of [{ seed: 7, timeline: {} }, { seed: 8 }]) append({ result, wallSeconds: 1 } as FinishedRun);
  return folder;
}

describe('finished runs of a scenario', () => {
  it.each<[string, Call]>([
    ['by the same call', {}],
    ['after a comment and an expectation were added', { text: `${SMALL}  - availability.time > 1%\n# A remark.\n` }],
  ])('are resumed %s', (_, call) => {
    expect([...open(folderWithTwoRuns(), call).known.keys()]).toEqual([7, 8]);
  });

  it.each<[string, Call]>([
    ['another scenario', { text: SMALL.replace('20s', '15s') }],
    ['--no-skip', { skip: false }],
    ['another version', { version: '2' }],
    ['another engine', { engine: 'f' }],
    ['another seed for the timeline', { timelineSeed: 8 }],
  ])('are kept but not used with %s', (_, call) => {
    const folder = folderWithTwoRuns();
    expect(open(folder, call).known.size).toBe(0);
    expect(open(folder).known.size).toBe(2);
  });
});
