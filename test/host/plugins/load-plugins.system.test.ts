/** What is wrong with a plug-in is said with its place. All of them are loaded by one process, as Node itself loads modules. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { folderWith, PROJECT } from '../../cli/fivenines.ts';

const balancer = (members: string): string =>
  `export default ({ registerBalancing }) =>\n  registerBalancing({ ${members} });`;

const fault = (members: string): string =>
  `export default ({ registerFault }) =>\n  registerFault({ name: 'a', groups: {}, parameters: {}, strike() {}, describe() {}, ${members} });`;

const CASES: readonly (readonly [name: string, text: string, message: string | RegExp])[] = [
  ['no-function.mjs', 'export default 1;', /^no-function\.mjs: its default export must be a function, such as /],
  ['nothing.ts', '', /^nothing\.ts: its default export must be a function/],
  ['nameless.ts', balancer('options: {}'), /^nameless\.ts:2:3: a balancing algorithm needs a name/],
  ['without-options.ts', balancer("name: 'a'"), 'without-options.ts:2:3: the balancing algorithm "a" has no options'],
  [
    'without-create.ts',
    balancer("name: 'a', options: {}"),
    /the balancing algorithm "a" has no create\(environment, opt/,
  ],
  [
    'no-cause.mjs',
    fault("targets: 'nodes', lasting: true, degradation: 'gremlins'"),
    /the kind of fault "a" has the degradation "gremlins": causes are loss of quorum, /,
  ],
  [
    'hidden.mjs',
    fault("targets: 'nodes', lasting: true, parameters: { for: { type: 'duration', doc: '' } }"),
    /the kind of fault "a": every fault has a key for, which says something else$/,
  ],
  [
    'costless.mjs',
    "export default ({ registerInvariant }) => registerInvariant({ name: 'a', statement: '', watch() {} });",
    /the invariant "a" has the cost undefined: it is always or logs$/,
  ],
  [
    'taken.mjs',
    balancer("name: 'random', options: {}, create() {}"),
    /named "random" is registered already: it needs another name$/,
  ],
  [
    'unknown-type.mjs',
    balancer("name: 'a', create() {}, options: { d: { type: 'int', doc: '' } }"),
    /"a": its option d has the type "int": types are boolean, integer, /,
  ],
  [
    'wrong-default.mjs',
    balancer("name: 'a', create() {}, options: { d: { type: 'duration', doc: '', default: '1s' } }"),
    /"a": its option d has the default "1s", which must be a number of microseconds$/,
  ],
  [
    'misspelt.mjs',
    'export default ({ registerBalancer }) => registerBalancer({});',
    'misspelt.mjs:1:42: registerBalancer is not a function: did you mean registerBalancing?',
  ],
  ['enum.ts', 'const a: number = 1;\nenum B { c }', /^enum\.ts:2:1: TypeScript enum is not supported/],
  ['syntax.ts', 'export default (a: ) => 1;', /^syntax\.ts:1:20: Unexpected token/],
  ['syntax.mjs', 'export default\n  1 1;', /^syntax\.mjs:2:5: /],
  [
    'package.ts',
    "import { raft } from 'fivenines/algorithms';\nexport default () => raft;",
    /: install it in the project of the plug-in, or import /,
  ],
  [
    'renamed.ts',
    "import { a } from './nothing.js';\nexport default () => a;",
    /: import it by its file name, nothing\.ts$/,
  ],
  [
    'late.mjs',
    'export default async () => {\n  await 1;\n  null.x;\n};',
    /^late\.mjs:3:8: Cannot read properties of null/,
  ],
  ['missing.ts', '', 'missing.ts: no such file'],
];

describe('a plug-in that cannot be loaded', () => {
  const messages = new Map<string, string>();
  beforeAll(() => {
    const there = CASES.filter(([name]) => name !== 'missing.ts').map(([name, text]) => [name, text]);
    const script = `
      import { loadPlugins } from ${JSON.stringify(join(PROJECT, 'dist/host/plugins/load-plugins.js'))};
      const said = [];
      for (const name of process.argv.slice(2)) {
        await loadPlugins([process.cwd() + '/' + name]).catch(({ message }) => said.push([name, message]));
      }
      console.log(JSON.stringify(said));`;
    const cwd = folderWith({ ...Object.fromEntries(there), 'all.mjs': script });
    const args = ['all.mjs', ...CASES.map(([name]) => name)];
    const { stdout, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
    expect(stderr).toBe('');
    for (const [name, message] of JSON.parse(stdout) as [string, string][]) messages.set(name, message);
  });

  it.each(CASES)('%s', (name, _, message) => {
    if (typeof message === 'string') expect(messages.get(name)).toBe(message);
    else expect(messages.get(name)).toMatch(message);
  });
});
