/**
 * What the user gave is used, or named: every command and method against every kind of input that can be without effect.
 *
 * @overBudget Each set of plug-ins needs a new process.
 */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { COMMAND_NAMES } from '../../src/cli/load-commands.ts';
import { fivenines, folderWith, PROJECT, SMALL } from './fivenines.ts';

const RANDOM = 'mtbf: {exponential: 30d}, repair: 1min';

/** The servers of a pool never talk to each other, so `idle` touches nothing. */
const pool = (duration: string, when: string, more = ''): string => `name: test
duration: ${duration}
warmup: 1s
runs: 2
topology: {nodes: 2}
services: {web: {kind: pool, serviceTime: 10ms, balancer: first}}
clients: {users: {target: web, arrivals: {poisson: 5/s}, timeout: 1s, retry: none}}
faults:
  - {name: felt, pause: n1, ${when}}
  - {name: idle, partition: [n1, n2], ${when}}
${more}`;
const SHORT = pool('10s', 'at: 2s, for: 2s');
const RARE = '  - {name: rare, crash: n2, mtbf: {exponential: 200y}, repair: 1min}\n';
const CACHE = `name: test
duration: 5s
services:
  cache: {kind: cache, instances: 2, origin: db, capacity: 10, policy: oldest}
  db: {kind: external, latency: 5ms}
clients: {users: {target: cache, arrivals: {poisson: 5/s}}}`;

const plugin = (body: string): string => `export default (registries) => { ${body} };`;
const system = (name: string): string =>
  plugin(`registries.registerSystem({
    name: '${name}', nodes: { teller: 1 }, faults: [], operations: [1],
    create: (env) => ({ state: {}, request: (_, call) => env.reply(call, 1) }),
    always: { fine: () => true },
  })`);
const invariant = (cost: string): string =>
  plugin(`registries.registerInvariant({ name: 'watched', statement: 'It holds.', cost: '${cost}', watch() {} })`);

const cwd = folderWith({
  'short.yaml': SHORT,
  'year.yaml': pool('1y', RANDOM, RARE),
  'map.yaml': `${SHORT}compare: {tipping: {load: {clients.users.arrivals.poisson: [5/s]}, trigger: {faults.0.for: [1s, 2s]}}}`,
  'varied.yaml': `${SHORT}compare: {vary: {services.web.balancer: [first, spare]}}`,
  'namesake.yaml': SHORT.replaceAll('web', 'spare'),
  // Nothing runs on n4. No run of a minute draws a fault.
  'rare.yaml': `name: test
duration: 1min
runs: 2
topology: {nodes: 4}
services: {store: {kind: replicated-store, consensus: raft, nodes: [n1, n2, n3]}}
clients: {probes: {kind: probe, target: store, every: 10s, timeout: 1s}}
faults:
  - {name: felt, crash: n1, ${RANDOM}}
  - {name: idle, crash: n4, ${RANDOM}}
${RARE}`,
  'store.yaml': SMALL.replace(/faults:[\s\S]*/, ''),
  'small.yaml': SMALL,
  'cache.yaml': CACHE,
  'plain-cache.yaml': CACHE.replace(', policy: oldest', ''),
  'counter.yaml': 'name: test\nduration: 1s\ntopology: {nodes: 1}\nservices: {it: {kind: counter}}\n',
  'history.jsonl': '{"process":0,"type":"invoke","f":"read","key":"x"}\n',
  'first.mjs': 'export function pick(servers) { return servers[0]; }',
  'spare.mjs': 'export function pick(servers) { return servers.at(-1); }',
  'oldest.mjs': 'export function evict(entries) { return entries[0]; }',
  'counter.mjs': system('counter'),
  'always.mjs': invariant('always'),
  'logs.mjs': invariant('logs'),
  'fault.ts': readFileSync(join(PROJECT, 'examples/plugins/raid-rebuild.ts'), 'utf8'),
  'empty.mjs': plugin(''),
});

/** `~` stands for a space within a word. */
const wordsOf = (command: string): string[] => command.split(' ').map((word) => word.replaceAll('~', ' '));

/** The faults and plug-ins that the warnings of a command name. */
function unusedIn(command: string): string[] {
  // `merge` loads the plug-ins of its shards without naming them.
  const fresh = command.startsWith('merge');
  const { status, stdout, stderr } = fivenines(wordsOf(command), { cwd, fresh, keepsPlugins: true });
  expect([0, 3], stdout + stderr).toContain(status);
  const text = (stdout + stderr).replace(/\s+/g, ' ');
  const warnings = text.matchAll(/(?:fault (\S+)|faults \((.*?)\)) touched nothing|plug-in (\S+) has no effect/g);
  return [...warnings].map((match) => match.slice(1).join('')).sort();
}

/** Scenarios of a pool use the first one. */
const PLUGINS = '--plugin first.mjs --plugin spare.mjs';
const VARY = '--vary services.web.serviceTime=10ms,20ms';
const BOTH = ['idle', 'spare.mjs'];

/** Neighbours with the same plug-ins share a process. */
const UNUSED: readonly (readonly [method: string, command: string, named: readonly string[]])[] = [
  ['sequential', `run short.yaml ${PLUGINS}`, BOTH],
  ['fast-forward', `run short.yaml --set duration=20min --set fastForward=always ${PLUGINS}`, BOTH],
  ['estimate', `run year.yaml --precision 1 ${PLUGINS}`, BOTH],
  ['shard', `run short.yaml --shard 1/1 --no-page --cause-budget 0 --out shard ${PLUGINS}`, ['spare.mjs']],
  ['variants', `compare short.yaml ${VARY} ${PLUGINS}`, BOTH],
  ['rare events', 'compare rare.yaml --set rareEvents.cycles=5 --vary clients.probes.timeout=1s,2s', ['idle']],
  ['by incidents', `compare year.yaml --precision 1 ${VARY} ${PLUGINS}`, BOTH],
  ['remedies', `compare short.yaml --budget 2 ${PLUGINS}`, BOTH],
  ['remedies by incidents', `compare year.yaml --precision 1 --budget 2 ${PLUGINS}`, BOTH],
  ['map', `compare map.yaml ${PLUGINS}`, BOTH],
  ['file', `play short.yaml ${PLUGINS}`, ['spare.mjs']],
  ['file', `validate short.yaml ${PLUGINS}`, ['spare.mjs']],
  ['merged shard', 'merge shard', BOTH],
  ['rare events', 'run rare.yaml --rare-events 5 --plugin spare.mjs', BOTH],
  ['protocol', 'hunt store.yaml --runs 1 --plugin spare.mjs --plugin always.mjs --plugin fault.ts', ['spare.mjs']],
  ['cache', 'hunt cache.yaml --runs 1 --plugin oldest.mjs --plugin counter.mjs', ['counter.mjs']],
  ['drawn policy', 'hunt plain-cache.yaml --runs 1 --plugin oldest.mjs', []],
  ['system', 'hunt counter.yaml --runs 1 --plugin counter.mjs --plugin spare.mjs', ['spare.mjs']],
  ['system', 'explore counter.yaml --plugin counter.mjs --plugin always.mjs --time 1s', ['always.mjs']],
  ['fault', 'validate store.yaml --plugin fault.ts', ['fault.ts']],
  ['built-in model', 'linearizable history.jsonl --plugin always.mjs', ['always.mjs']],
  ['all', 'list --plugin empty.mjs --plugin spare.mjs', ['empty.mjs']],
  ['all', 'schema --plugin empty.mjs --plugin spare.mjs', ['empty.mjs']],
];

describe('input without effect is named, and used input is not', () => {
  it.each(UNUSED)('%s: %s', (_, command, named) => expect(unusedIn(command)).toEqual(named));

  it('has a case for every command with --plugin', () => {
    const taking = COMMAND_NAMES.filter((name) => fivenines([name, '--help']).stdout.includes('  --plugin FILE  '));
    // A worker serves whatever comes, as `list` lists it. `merge` repeats the options of its shards.
    const covered = [...UNUSED.map(([, command]) => command.split(' ')[0]), 'worker'].filter(
      (name) => name !== 'merge',
    );
    expect(new Set(covered)).toEqual(new Set(taking));
  });

  const NO_IDLE = '--set faults.1=none';
  const CUT = '{name:~cut,~partition:~[n1,~n2],~at:~1s,~for:~1s}';

  it.each([
    ['a plug-in of one variant', `compare varied.yaml ${NO_IDLE} ${PLUGINS}`, []],
    ['a plug-in of the comparison', `validate varied.yaml ${PLUGINS}`, []],
    [
      'a plug-in that --set replaces',
      `run short.yaml ${NO_IDLE} --set services.web.balancer=spare ${PLUGINS}`,
      ['first.mjs'],
    ],
    ['a plug-in that is called like a service', `validate namesake.yaml ${PLUGINS}`, ['spare.mjs']],
    ['a plug-in of one of the files', `validate short.yaml cache.yaml --plugin first.mjs --plugin oldest.mjs`, []],
    ['an invariant', 'validate store.yaml --plugin always.mjs', []],
    ['an invariant of logs', 'validate store.yaml --set verify.logs=true --plugin logs.mjs', []],
    [
      'an invariant of logs that are not checked',
      'validate store.yaml --set verify.logs=false --plugin logs.mjs',
      ['logs.mjs'],
    ],
    [
      'a fault that one variant feels',
      'compare small.yaml --runs 2 --vary faults.0.crash=n1,n4 --set topology.nodes=4 --set services.store.nodes=n1..n3',
      [],
    ],
    [
      'a fault that one variant has',
      `compare short.yaml ${NO_IDLE} --change added:faults.1=${CUT} --plugin first.mjs`,
      ['cut'],
    ],
  ])('%s', (_, command, named) => expect(unusedIn(command)).toEqual(named));
});
