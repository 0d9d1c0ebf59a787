/** Freezing lasts as long as its thread, so the files are evaluated in a process of their own, from the built modules. */
import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';

const built = (path: string): string => new URL(`../../../dist/${path}`, import.meta.url).href;

/** Each is an object on which a file could leave a mark for a later run. */
const PLACES = [
  ...['globalThis', 'this', 'self', 'Math', 'globalThis.Math', 'Math.floor', 'console', 'console.log', 'Date'],
  ...['Date.prototype', 'setTimeout', 'Function', 'JSON', 'Object.prototype', 'Array.prototype', 'Map', 'Error'],
  ...['process', 'Buffer', 'URL', 'fetch', 'structuredClone', 'eval', '__proto__', 'arguments.callee'],
  ...['Function("return this")()', '(0, eval)("this")', '({}).toString', 'Intl.Collator'],
  ...['all.constructor.constructor("return this")()', '(function* () {}).constructor("yield this")().next().value'],
  ...[
    'all.sort',
    'all.__proto__',
    'all.map',
    'all[0].__proto__',
    'Object.getOwnPropertyDescriptor(all[0], "index").get',
  ],
  ...['random', 'random.pick', 'request', 'Object.getPrototypeOf(request)', 'Object.getPrototypeOf(Int8Array)'],
  ...['[].keys()', 'new Set().keys()', '"".matchAll(/./g)', 'async () => {}'].map((each) => `(${each}).__proto__`),
];

const HONEST = [
  'class Mine extends Error { constructor() { super(); this.name = "Mine"; } } new Mine();',
  'const table = {}; table.constructor = table.toString = 1;',
  'function Old() {} Old.prototype.toString = () => ""; if (!(Old instanceof Function)) throw 1;',
  'globalThis.count = 1; Math.clamp = () => 1; if (typeof process !== "undefined") throw 1;',
  'all[0].cost = 1; if (structuredClone(all)[0].index !== 0) throw 1;',
];

/** By body of `pick`: whether each of two instances has returned the first server. */
function outcomesOf(bodies: readonly string[]): boolean[][] {
  const program = `
    import { runInThisContext } from 'node:vm';
    import { balancingAlgorithms } from '${built('algorithms/balancing/registry.js')}';
    import { pickKind as kind } from '${built('algorithms/one-function/pick.js')}';
    import { isolated, registerOneFunction, scriptOf } from '${built('algorithms/one-function/source.js')}';
    console.log(JSON.stringify(${JSON.stringify(bodies)}.map((body, i) => {
      const script = scriptOf('export const pick = (all, random, request) => {' + body + '; return 0; }', 'pick');
      registerOneFunction({ name: 'own-' + i, kind, factory: isolated(runInThisContext(script)), log() {} });
      return [1, 2].map(() => {
        const own = balancingAlgorithms.get('own-' + i).create({ now: () => 0, random: () => 0, available: () => true });
        own.update([{ name: 'a' }, { name: 'b' }]);
        try { return own.pick({ key: 0 }) === 0; } catch { return false; }
      });
    })));`;
  return JSON.parse(execFileSync(process.execPath, ['--input-type=module'], { input: program, encoding: 'utf8' }));
}

it('leaves a file no place for a mark that another evaluation finds', () => {
  const marking = (place: string): string =>
    `try { const place = ${place}; if (Object.hasOwn(place, 'mark')) return 1; place.mark = 1; } catch {}`;
  const replacing = (name: string): string => `try { if (${name} === 1) return 1; ${name} = 1; } catch {}`;
  const bodies = [...PLACES.map(marking), ...['parseInt', 'Map', 'Math', 'URL', 'Array.from'].map(replacing)];
  const outcomes = outcomesOf(bodies);
  expect(bodies.filter((_, i) => outcomes[i].includes(false))).toEqual([]);
});

it('lets ordinary code run', () => {
  const outcomes = outcomesOf(HONEST);
  expect(HONEST.filter((_, i) => outcomes[i].includes(false))).toEqual([]);
});
