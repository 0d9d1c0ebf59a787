/** The names in a protocol reach the terminal and CSV files as text. */
import { mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { replaceHidden } from '../../src/core/sanitize-text.ts';
import { fivenines, folderWith, PROJECT, temporaryFolder } from './fivenines.ts';

const system = (limit: number, extra = ''): string => `import { defineLab, defineSystem } from 'fivenines';
const odd = (name) => '=' + name + '\\x1b[2J\\x9b\\u202e\\r';
const system = defineSystem({
  name: 'odd',
  nodes: { server: 2 },
  operations: [odd('operation')],
  faults: [],
  create: (env, { peers }) => ({
    state: { [odd('field')]: 0 },
    request(operation, call) {
      env.setTimer(odd('timer'), 1000);
      env.reply(call, odd('result'));
    },
    timeout: () => env.send(peers[0], { kind: odd('kind'), [odd('key')]: 1 }),
    receive() {
      this.state[odd('field')]++;
      env.report({ type: odd('event') });
      ${extra}
    },
  }),
  always: { [odd('property')]: ({ nodes }) => nodes.every(({ state }) => state[odd('field')] < ${limit}) || odd('detail') },
  sometimes: { [odd('goal')]: () => true },
});
`;
const REGISTER = 'export default ({ registerSystem }) => registerSystem(system);';
const FILES = {
  'package.json': '{"type": "module"}',
  'broken.js': system(1) + REGISTER,
  'sound.js': system(1e9) + REGISTER,
  'throws.js': system(1e9, "throw new Error(odd('error'));") + REGISTER,
  'misuse.js': system(1e9, "env.send(odd('node'), { kind: odd('kind') });") + REGISTER,
  'lab.js': `${system(1)}export default defineLab({ title: odd('title'), description: '', starter: '', system: () => system, rule: { name: 'f', parameters: [] } });`,
  'mine.js': 'export const f = () => true;',
  'a.yaml': `name: odd
duration: 1s
runs: 1
topology: {nodes: 2}
services: {odd: {kind: odd}}
clients: {users: {kind: probe, target: odd, every: 100ms}}
`,
};

const cwd = folderWith(FILES);
mkdirSync(join(cwd, 'node_modules'));
symlinkSync(PROJECT, join(cwd, 'node_modules/fivenines'));

// Neighbours with the same plug-in share a process.
it.each([
  ['hunt a.yaml --plugin broken.js --runs 20 --jobs 1', 1],
  ['hunt a.yaml --plugin broken.js --runs 20 --jobs 1 --shard 1/1', 0],
  ['explore a.yaml --plugin broken.js', 1],
  ['run a.yaml --plugin broken.js --full --charts csv', 1],
  ['compare a.yaml --plugin broken.js --vary duration=1s,2s --runs 2 --jobs 1', 1],
  ['hunt a.yaml --plugin sound.js --runs 20 --jobs 1', 0],
  ['hunt a.yaml --plugin sound.js --ignore nothing', 2],
  ['explore a.yaml --plugin sound.js --operations 1', 0],
  ['run a.yaml --plugin sound.js --full --charts csv', 0],
  ['hunt a.yaml --plugin throws.js --runs 20 --jobs 1', 1],
  ['hunt a.yaml --plugin misuse.js --runs 20 --jobs 1', 1],
  ['grade lab.js mine.js', 1],
])('%s', (command, status) => {
  const out = temporaryFolder();
  const fresh = command.startsWith('grade');
  const ended = fivenines([...command.split(' '), '--out', out], { cwd, fresh, keepsPlugins: true });
  const tables = readdirSync(out, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.csv'))
    .map((name) => readFileSync(join(out, name), 'utf8').replaceAll('\r\n', '\n'));
  const lines = [ended.stdout, ended.stderr, ...tables].flatMap((text) => text.split('\n'));
  expect(lines.filter((line) => replaceHidden(line) !== line)).toEqual([]);
  expect(tables.join('\n')).not.toMatch(/(^|,)"?=/m);
  expect(ended.status, ended.stderr).toBe(status);
});
