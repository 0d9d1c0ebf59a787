import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import * as algorithms from '../../../src/algorithms/index.ts';
import { COMPARE_OPTIONS } from '../../../src/host/commands/compare/compare-arguments.ts';
import { RUN_OPTIONS } from '../../../src/host/commands/run/run-arguments.ts';
import { argumentsOf, COMMAND_LINE_ONLY, optionName } from '../../../src/host/library/call-arguments.ts';
import { inTurn } from '../../../src/host/library/call-limit.ts';
import { flagValues, flagWords, scenarioText } from '../../../src/host/library/option-flags.ts';
import * as library from '../../../src/index.ts';
import { mergeChanges } from '../../../src/simulation/compare/changes.ts';
import { parseVary } from '../../../src/simulation/compare/parse-options.ts';
import { CRASH } from './scenarios.ts';

const textOf = (path: string): string => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');

it('writes options as they are typed on a command line', () => {
  const options = {
    set: { a: { poisson: '5/s' } },
    change: { more: { b: 2, c: true } },
    fastForward: false,
    traceFrom: '-1s',
    seed: undefined,
  };
  expect(flagWords(flagValues(options)).join(' ')).toBe(
    '--set a={poisson: 5/s} --change more:b=2 --change more:c=true --no-fast-forward --trace-from=-1s',
  );
});

it('takes the settings of a remedy as they are', () => {
  expect(flagValues({ set: ['a={b: 1}'] })).toEqual({ set: ['a={b: 1}'] });
});

it.each(['n=4', 'a: b', '"quoted"', 'say "n=4": x\\y'])('keeps the name of the change %s', (name) => {
  const { change } = flagValues({ change: { [name]: { a: 'x=y' } } });
  expect(mergeChanges([], change as string[])).toEqual({ ok: true, value: [{ name, settings: [['a', 'x=y']] }] });
});

it('keeps any value whole on its way through --vary', () => {
  fc.assert(
    fc.property(fc.jsonValue({ maxDepth: 2 }), (value) => {
      const parsed = parseVary(flagWords(flagValues({ vary: { a: [value, 'other'] } }))[1]);
      expect(parsed.ok && parsed.value.values.map((text) => parse(text))).toEqual([value, 'other']);
    }),
    { seed: 1, numRuns: 500 },
  );
});

it.each([
  [{ run: 3 }, 'unknown option run: did you mean runs?'],
  [{ shard: '1/2' }, 'a shard has no result'],
  [{ resume: true }, 'the option resume needs a folder'],
  [{ skip: 'false' }, 'the option skip takes true or false'],
  [{ seed: [1, 2] }, 'the option seed takes a string or a number'],
  [{ seed: null }, 'the option seed cannot be of type Null'],
  [{ set: 'a=1' }, 'set takes values by path'],
  [{ vary: {} }, 'is empty'],
  [{ vary: { a: [] } }, 'vary has no values for a'],
  [{ set: new Map([['a', 1]]) }, 'set takes values by path'],
  [{ set: { a: undefined } }, 'a must be a string, number, boolean, list or plain object, not undefined'],
  [{ vary: { a: [1, Number.NaN] } }, 'not NaN'],
  [{ change: { a: {} } }, 'the change "a" sets nothing'],
])('refuses %o', (options, message) => {
  expect(() => argumentsOf(COMPARE_OPTIONS, flagValues(options))).toThrow(message);
});

it('refuses a scenario that is not plain data', () => {
  const faults: unknown[] = [];
  faults.push(faults);
  expect(() => scenarioText({ faults })).toThrow('scenario.faults.0 contains itself');
  expect(() => scenarioText({ duration: () => 1 })).toThrow('scenario.duration must be');
});

it('declares a documented option for every flag', () => {
  const [common, ...own] = textOf('src/host/library/options.ts').split('export interface').slice(1);
  for (const [i, table] of [RUN_OPTIONS, COMPARE_OPTIONS].entries()) {
    const declared = [...(common + own[i]).matchAll(/\*\/\s+readonly (\w+)\?/g)].map(([, name]) => name);
    const flags = Object.keys(table)
      .map(optionName)
      .filter((name) => !COMMAND_LINE_ONLY.has(name));
    expect(declared.sort()).toEqual([...flags, 'signal', 'onProgress', 'onNotice'].sort());
  }
});

it('has every value of the main entry in the reference', () => {
  const page = textOf('docs/reference/library.md');
  expect(Object.keys(library).filter((name) => !new RegExp(`\`${name}\\b`).test(page))).toEqual([]);
});

it('exports every value that it declares', () => {
  expect([library.SECOND, algorithms.SECOND]).toEqual([1e6, 1e6]);
  for (const entry of ['index', 'algorithms/index', 'testing/index'])
    expect(textOf(`src/${entry}.ts`)).not.toContain('export type *');
});

it('parses a text without a hash, and refuses options in the place of a seed', () => {
  const parsed = library.parseScenario({ name: 'a.yaml', text: CRASH });
  expect(() => parsed.ok && library.runScenario(parsed.scenario, { seed: 1 } as never)).toThrow(
    'takes the seed as a number',
  );
});

it('makes surplus calls wait, and drops one that is aborted meanwhile', async () => {
  const stop = new AbortController();
  const started: number[] = [];
  const calls = Array.from({ length: 2000 }, (_, i) =>
    inTurn(async () => started.push(i), i === 1500 ? stop.signal : undefined),
  );
  expect(started.length).toBeLessThan(1500);
  stop.abort('no more');
  expect((await Promise.allSettled(calls))[1500]).toEqual({ status: 'rejected', reason: 'no more' });
  expect(started).toEqual([...calls.keys()].filter((i) => i !== 1500));
});
