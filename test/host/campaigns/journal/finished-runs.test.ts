import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { scenarioKeys } from '../../../../src/host/campaigns/journal/finished-runs.ts';
import { parseScenario } from '../../../../src/scenario/parse-scenario.ts';
import { SMALL } from '../../../cli/fivenines.ts';
import { scenarioOf } from '../../../simulation/run-text.ts';

const keyOf = (text: string, version = '1', plugins: readonly string[] = [], engine = 'e'): string => {
  const parsed = parseScenario({ name: 'a.yaml', text, sha256: String(text.length) });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  return scenarioKeys([parsed.scenario], { version, engine, plugins, skip: true })[0];
};

describe('what a run is known by', () => {
  it.each([
    ['another name and text', SMALL.replace('name: small', 'name: other\ndescription: Words.')],
    ['more seeds, others, and other expectations', SMALL.replace('runs: 3\nseed: 7', 'runs: 9\nseed: 1')],
    ['a comment, and a value written in another way', `# hello\n${SMALL.replace('20s', '20000ms')}`],
    ['what is to be compared', `${SMALL}compare: {vary: {duration: [1s, 2s]}}\n`],
  ])('stays the same with %s', (_, text) => {
    expect(keyOf(text)).toBe(keyOf(SMALL));
  });

  it.each([
    ['a value', SMALL.replace('for: 5s', 'for: 6s')],
    ['a limit, from a million to none', SMALL.replace('nodes: 3', 'nodes: 4')],
  ])('changes with %s', (_, text) => {
    expect(keyOf(text)).not.toBe(keyOf(SMALL));
  });

  it('is that of --no-skip for a whole run, whatever needs it', () => {
    const scenario = scenarioOf(SMALL);
    const simulator = { version: '1', engine: 'e', plugins: [] };
    const whole = ['policies.web.a', 'policies.web.b'].map((wholeRunsFor) => ({ ...scenario, wholeRunsFor }));
    const [key] = scenarioKeys([scenario], { ...simulator, skip: false });
    expect(scenarioKeys(whole, { ...simulator, skip: true })).toEqual([key, key]);
    expect(key).not.toBe(keyOf(SMALL));
  });

  it('changes with the version, with the engine, and with what a plug-in says', () => {
    const file = join(mkdtempSync(join(tmpdir(), 'fivenines-')), 'mine.js');
    writeFileSync(file, 'export default () => {};\n');
    const before = keyOf(SMALL, '1', [file]);
    writeFileSync(file, 'export default () => { changed(); };\n');
    const keys = [keyOf(SMALL), keyOf(SMALL, '2'), keyOf(SMALL, '1', [], 'f'), before, keyOf(SMALL, '1', [file])];
    expect(new Set(keys).size).toBe(5);
  });
});
