import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import { createProgress } from '../../../../src/cli/terminal.ts';
import { type EarlyAnswer, EarlyReports } from '../../../../src/host/commands/parts/early-reports.ts';
import { OutputFolder } from '../../../../src/host/files/output/output-folder.ts';
import { folderWith } from '../../../cli/fivenines.ts';

it('prints an answer again once it has changed by half or is of another kind, and takes it back with its report', async () => {
  const said: string[] = [];
  const stderr = vi.spyOn(process.stderr, 'write').mockImplementation((text) => said.push(String(text).trim()) > 0);
  const folder = folderWith({});
  const output = new OutputFolder(folder);
  const reports = new EarlyReports('year', output, ['result.json']);
  const write = async () => {
    output.write('result.json', '');
    return 'result.json';
  };
  const answers: [EarlyAnswer['kind'], number][] = [
    ['bound', 10],
    ['rough', 10],
    ['rough', 14],
    ['rough', 16],
    ['bound', 3],
    ['rough', 16],
    ['rough', 10],
    ['remedy', 10],
    ['remedy', 10],
  ];
  for (const [kind, loss] of answers) {
    reports.offer(() => ({ kind, losses: [loss], describe: () => `${kind} ${loss}.`, write }), true);
    await setImmediate();
  }
  expect(existsSync(join(folder, 'result.json'))).toBe(true);
  await reports.withdraw();
  await reports.end();
  stderr.mockRestore();
  const rest = 'Ctrl-C keeps it in result.json';
  expect(said).toEqual([
    ...['bound 10', 'rough 10', 'rough 16', 'rough 10', 'remedy 10'].map((answer) => `year: ${answer}. ${rest}`),
    'year: the early answer is withdrawn',
  ]);
  expect(existsSync(join(folder, 'result.json'))).toBe(false);
});

it('the bar never goes back, through rounds and stages', () => {
  const percents: number[] = [];
  const stream = {
    isTTY: true,
    columns: 100,
    write: (text: string) => percents.push(Number(/(\d+) %/.exec(text)?.[1])),
  };
  const bar = createProgress('year', 0, stream as never);
  const inRounds = bar.inRounds('year, incidents');
  for (const [finished, planned] of [
    [0, 4],
    [4, 4],
    [4, 40],
    [20, 40],
    [40, 40],
    [40, 41],
  ])
    inRounds(finished, planned);
  bar.nextStage('year', 2);
  for (const share of [0, 0.5, 0.4, 1]) bar.update(share, 0);
  expect(percents).toEqual(percents.toSorted((a, b) => a - b));
  expect(new Set(percents).size).toBe(6);
  expect(percents.at(-1)).toBe(100);
});
