/**
 * Every command and method on a real terminal: to its end, interrupted with Ctrl-C, and resumed. Only there are progress lines drawn.
 *
 * @overBudget Every interrupted command needs its own process and terminal.
 */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { COMMAND_NAMES } from '../../src/cli/load-commands.ts';
import { breadth } from '../full.ts';
import { redisInstalled, startRedis } from '../host/campaigns/queue/redis-server.ts';
import { BUILD_TIMEOUT_MS, hasGo } from '../programs/go/has-go.ts';
import { fivenines, folderWith, PROJECT, SMALL } from './fivenines.ts';
import {
  type CtrlC,
  endWarmTerminals,
  hasPseudoTerminal,
  onTerminal,
  onWarmTerminal,
  type TerminalSession,
} from './pseudo-terminal.ts';

const POOL = `name: test
duration: 5s
warmup: 1s
runs: 4
services: {web: {kind: pool, instances: 2, serviceTime: 10ms}}
clients: {users: {target: web, arrivals: {poisson: 10/s}, timeout: 1s, retry: none}}
faults: [{pause: web-1, at: 1s, for: 2s}]
`;
const YEAR = `name: test
duration: 1y
services: {web: {kind: pool, instances: 1, serviceTime: 10ms}}
clients: {users: {target: web, arrivals: {poisson: 1/s}, timeout: 1s, retry: none}}
faults: [{crash: web-1, mtbf: {exponential: 30d}, repair: 1min}]
`;
/** Two columns for each character, and longer than a narrow terminal. */
const WIDE = `${'負荷試験'.repeat(6)}.yaml`;

const FILES = {
  'small.yaml': SMALL,
  'pool.yaml': POOL,
  [WIDE]: POOL,
  'year.yaml': YEAR,
  'map.yaml': `${POOL}compare: {tipping: {load: {clients.users.arrivals.poisson: [5/s, 10/s, 20/s]}, trigger: {faults.0.for: [500ms, 1s]}}}`,
  'rare.yaml': `name: test
duration: 1min
runs: 3
topology: {nodes: 3}
services: {store: {kind: replicated-store, consensus: raft}}
clients: {probes: {kind: probe, target: store, every: 10s, timeout: 1s}}
faults: [{crash: each node, mtbf: {exponential: 30d}, repair: 1min}]
`,
  'counter.yaml': 'name: test\nduration: 1s\ntopology: {nodes: 1}\nservices: {it: {kind: counter}}\n',
  'counter.mjs': `export default ({ registerSystem }) => registerSystem({
  name: 'counter',
  nodes: { teller: 1 },
  faults: [],
  operations: [1],
  create: (env) => ({ state: {}, request: (_, call) => env.reply(call, 1) }),
  always: { one: ({ history }) => history.every(({ result = 1 }) => result === 1) },
});`,
  'logs.mjs': "export function pick(servers) { console.log('picks'); return servers[0]; }",
  'rule.js': `export function chooseValue(promises, ownValue) {
  const votes = promises.flatMap(({ vote }) => vote ?? []);
  return votes.sort((a, b) => b.ballot - a.ballot)[0]?.value ?? ownValue;
}`,
  'noisy.mjs': `export default ({ registerInvariant }) =>
  registerInvariant({ name: 'timed', statement: 'It reads the clock.', cost: 'always', watch: () => void Date.now() });`,
  'history.jsonl':
    '{"process":0,"type":"invoke","f":"write","key":"x","value":1}\n{"process":0,"type":"ok","f":"write","key":"x","value":1}\n',
  'transactions.jsonl': '{"type":"ok","value":[["append","x",1]]}\n',
  'load.csv': 'time,rate\n0,10\n60,20\n120,10\n',
  'go.mod': 'module quick\n\ngo 1.19\n',
  'quick_test.go': 'package quick\n\nimport "testing"\n\nfunc TestQuick(t *testing.T) {}\n',
};

interface Case {
  readonly command: string;
  /** Commands that go first, through pipes. */
  readonly before?: readonly string[];
  /** Absent: the command has no long work and waits for nothing. */
  readonly ctrlC?: CtrlC;
  /** Replaces `command` where it is interrupted. */
  readonly endless?: string;
  /** The file in the folder `o` that a resumed command must write as an uninterrupted one does. Absent: there is no --resume. */
  readonly result?: string;
  /** It draws a progress line, however fast it is. */
  readonly hasProgress?: true;
  /** Its output has this if it has used the method that the case is about. */
  readonly shows?: RegExp;
  readonly isMissing?: boolean;
}

const WORK = '--jobs 1 --out o';
const run = (words: string, more?: Partial<Case>): Case => ({
  command: `run ${words} ${WORK} --no-page`,
  ctrlC: 1,
  result: 'result.json',
  hasProgress: true,
  ...more,
});
const compare = (words: string, more?: Partial<Case>): Case =>
  run('', { command: `compare ${words} ${WORK} --no-page`, result: 'comparison.json', ...more });
const reading = (command: string, file: string): Case => ({
  command: `${command} ${file}`,
  endless: `${command} -`,
  ctrlC: 'input',
});
const VARY = '--vary services.web.serviceTime=10ms,20ms';
/** Only the sequential run makes the experiments on causes. */
const CAUSES = '--cause-budget 0';
const ESTIMATED = /estimating by incidents/;

/** Options that share their progress line with a case below. */
const FURTHER_CASES: Readonly<Record<string, Case>> = {
  'run: to a precision': run('small.yaml --precision 0.5', { ctrlC: 2 }),
  'run: fast-forward': run('pool.yaml --set duration=10min --set runs=3 --set fastForward=always', {
    shows: /extrapolat|fast-forward/i,
  }),
  'run: shard': run('pool.yaml --shard 1/1', { result: 'runs.jsonl' }),
  'run: determinism': run('pool.yaml --verify-determinism', { ctrlC: 5, result: undefined }),
  'compare: by incidents': compare(`year.yaml ${VARY} --precision 1`, { ctrlC: 3, shows: ESTIMATED }),
  'compare: remedies by incidents': compare('year.yaml --budget 2 --precision 1', { ctrlC: 3, shows: ESTIMATED }),
  'compare: standard input': reading(`compare ${VARY} --jobs 1 --no-page`, 'pool.yaml'),
};

const CASES: Readonly<Record<string, Case>> = {
  ...breadth({ ci: {}, full: FURTHER_CASES }),
  'run: sequential': run(WIDE),
  'run: estimate': run(`year.yaml --precision 1 ${CAUSES}`, { ctrlC: 3, shows: ESTIMATED }),
  'run: rare events': run(`rare.yaml --rare-events 2 ${CAUSES}`, { shows: /Downtime by rare/ }),
  'run: a plug-in that writes': run(
    `pool.yaml --plugin noisy.mjs --plugin logs.mjs --set services.web.balancer=logs ${CAUSES}`,
    {
      result: undefined,
      shows: /logs\.mjs: picks.*warning/,
    },
  ),
  'run: standard input': reading(`run --jobs 1 --no-report ${CAUSES}`, 'pool.yaml'),
  'compare: variants': compare(`pool.yaml ${VARY}`),
  'compare: remedies': compare('pool.yaml --budget 2', { ctrlC: 5 }),
  'compare: map': compare('map.yaml --runs 1', { result: undefined }),
  hunt: { command: `hunt small.yaml --runs 4 ${WORK}`, ctrlC: 3, result: 'hunt.json' },
  'hunt: system': {
    command: `hunt counter.yaml --plugin counter.mjs --runs 600 ${WORK}`,
    ctrlC: 1,
    result: 'system-hunt.json',
  },
  explore: {
    command: 'explore small.yaml --protocol multi-paxos --timeouts 1',
    endless: 'explore small.yaml --terms 9 --writes 9',
    ctrlC: /states/,
  },
  maelstrom: {
    command: `maelstrom test -w broadcast --bin ${join(PROJECT, 'examples/maelstrom/broadcast.ts')} --node-count 2 --time-limit 1 --test-count 3 ${WORK}`,
    ctrlC: 1,
  },
  go: { command: `go test --seeds 6 ${WORK}`, ctrlC: 1, result: 'runs.jsonl', hasProgress: true, isMissing: !hasGo },
  merge: {
    command: 'merge a b',
    before: ['run pool.yaml --no-page --shard 1/2 --out a', 'run pool.yaml --no-page --shard 2/2 --out b'],
  },
  report: { command: 'report o --no-page --charts csv', before: ['run pool.yaml --out o'] },
  init: { command: 'init' },
  play: { command: 'play pool.yaml' },
  grade: { command: 'grade paxos-value rule.js --runs 500', hasProgress: true },
  linearizable: reading('linearizable', 'history.jsonl'),
  isolation: reading('isolation', 'transactions.jsonl'),
  validate: reading('validate', 'pool.yaml'),
  load: reading('load', 'load.csv'),
  list: { command: 'list faults' },
  eject: { command: 'eject round-robin mine' },
  schema: { command: 'schema' },
};

/** In the order of a case's commands, in turns. */
const WIDTHS = breadth({
  ci: [[40, 120]],
  full: [
    [40, 120],
    [120, 40],
  ],
});

const PROGRESS = /[━─]{4} \d+ % · |\d runs · [\d.]+\/s|\d states · depth/;
const columnsOf = (text: string): number => text.length + (text.match(/\p{Script=Han}/gu)?.length ?? 0);

function expectTidy({ status, lines, erased }: TerminalSession, columns: number, wanted: number): void {
  const shown = [...erased, ...lines].join('\n');
  expect(status, shown).toBe(wanted);
  expect(shown).not.toMatch(/internal error|\bNaN\b|Infinity|-\d+ %.*runs|\n +at .*:\d+/);
  // A line that wraps cannot be erased.
  expect(erased.filter((text) => columnsOf(text) >= columns)).toEqual([]);
  // However narrow the terminal is, a progress line says how far the work is.
  expect(erased.filter((text) => !/\d %|\d runs|\d states/.test(text))).toEqual([]);
  expect(lines.filter((line) => PROGRESS.test(line) || line.includes('\r'))).toEqual([]);
  expect(lines.at(-1)).toBe('');
}

/** Without what depends on the machine's speed. */
const resultIn = (cwd: string, file: string): string =>
  readFileSync(join(cwd, 'o', file), 'utf8').replace(/"(wallSeconds|seconds|runsPerSecond)": ?[\d.e-]+/g, '');

/** These commands run programs, load plug-ins, or depend on new threads. */
const NEEDS_OWN_PROCESS = /^(maelstrom|go) |--plugin|--verify-determinism/;

afterAll(endWarmTerminals);

it('has a case for every command', () => {
  const covered = new Set([...Object.values(CASES).map(({ command }) => command.split(' ')[0]), 'worker']);
  expect([...covered].sort()).toEqual([...COMMAND_NAMES].sort());
});

describe.skipIf(!hasPseudoTerminal).each(WIDTHS)(
  'on terminals of %i and %i columns (needs script)',
  (first, second) => {
    for (const [name, each] of Object.entries(CASES)) {
      it.skipIf(each.isMissing)(
        name,
        { timeout: each.isMissing === undefined ? undefined : BUILD_TIMEOUT_MS },
        async () => {
          const { command, before = [], endless = command, ctrlC, result, shows } = each;
          const cwd = folderWith(FILES);
          const call = async (words: string, columns: number, ctrlC?: CtrlC): Promise<TerminalSession> => {
            const isWarm = ctrlC === undefined && !NEEDS_OWN_PROCESS.test(words);
            const session = await (isWarm ? onWarmTerminal : onTerminal)(words.split(' '), { cwd, columns, ctrlC });
            expectTidy(session, columns, ctrlC === undefined ? 0 : 130);
            return session;
          };
          for (const words of before) expect(fivenines(words.split(' '), { cwd }).status).toBe(0);
          const whole = await call(command, first);
          if (each.hasProgress) expect(whole.erased).not.toEqual([]);
          if (shows !== undefined) expect(whole.lines.join(' ')).toMatch(shows);
          if (result === undefined) {
            for (const made of ['mine', 'scenario.yaml']) rmSync(join(cwd, made), { recursive: true, force: true });
            if (ctrlC !== undefined) await call(endless, second, ctrlC);
            return;
          }
          const uninterrupted = resultIn(cwd, result);
          await call(`${command} --resume`, second);
          expect(resultIn(cwd, result)).toBe(uninterrupted);
          rmSync(join(cwd, 'o'), { recursive: true });
          await call(command, second, ctrlC);
          await call(`${command} --resume`, first);
          expect(resultIn(cwd, result)).toBe(uninterrupted);
        },
      );
    }

    it.skipIf(!redisInstalled)('worker, and run through its queue (needs redis-server)', async () => {
      const redis = await startRedis('secret');
      onTestFinished(redis.kill);
      const cwd = folderWith(FILES);
      const queue = ['--queue', `redis://:secret@127.0.0.1:${redis.port}`];
      const words = ['run', 'pool.yaml', '--no-page', ...CAUSES.split(' '), ...queue];
      // It cannot end before there is a worker.
      expectTidy(await onTerminal(words, { cwd, columns: second, ctrlC: /campaign\.html/ }), second, 130);
      const worker = onTerminal(['worker', '--jobs', '1', ...queue], { cwd, columns: second, ctrlC: /Done with/ });
      expectTidy(await onTerminal([...words, '--resume'], { cwd, columns: first }), first, 0);
      expectTidy(await worker, second, 130);
      expectTidy(await onTerminal(['worker', '--idle', '1ms', ...queue], { cwd, columns: first }), first, 0);
    });
  },
);
