/** The system of a plug-in on the command line. */
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { fivenines, folderWith, PROJECT } from './fivenines.ts';

const scenario = readFileSync(join(PROJECT, 'examples/systems/two-phase-commit.yaml'), 'utf8').replace(
  'kind: two-phase-commit',
  'kind: counter',
);
const stuck = (start: string): string => `export default ({ registerSystem }) => registerSystem({
  name: 'counter',
  nodes: { teller: 3 },
  operations: [1],
  create: (env) => ({ state: {}, start() { ${start} }, timeout() {}, request: (_, call) => env.reply(call) }),
  eventually: { converged: () => false },
  sometimes: { rare: () => false },
});`;
const cwd = folderWith({
  's.yaml': scenario,
  'skew.yaml': `${scenario}  - { clock-skew: n1, by: 2s, at: 1s, for: 1s }\n`,
  'clocks.mjs': `export default ({ registerSystem }) => registerSystem({
    name: 'counter',
    nodes: { teller: { min: 2, max: 3 } },
    faults: [],
    operations: [1],
    create: (env) => ({ state: {}, request: (_, call) => env.reply(call, env.wallClock() - env.now()) }),
    always: { exact: ({ history }) => history.every(({ result }) => result < 1e6) },
  });`,
  'stuck.mjs': stuck(''),
  'busy.mjs': stuck('env.setTimer(0, 60e6)'),
  'testing.mjs': `import { checkSystem } from 'fivenines/testing';\nglobalThis.check = checkSystem;\n${stuck('')}`,
  'variants.mjs': `export default ({ registerSystem }) => {
    const counter = {
      name: 'counter',
      nodes: { teller: { min: 2, max: 3 } },
      reliable: ['teller'],
      operations: [1],
      create: (env) => ({ state: {}, request: (_, call) => env.reply(call) }),
      always: { up: ({ nodes }) => nodes.every(({ up }) => up) },
    };
    registerSystem(counter);
    registerSystem({ ...counter, name: 'variant' });
    registerSystem({ ...counter, name: 'pair', nodes: { teller: 2 } });
  };`,
  'p.mjs': `export default ({ registerSystem }) => registerSystem({
    name: 'counter',
    nodes: { teller: 1, idle: 2 },
    entry: 'teller',
    operations: ['<b>'],
    create: (env) => ({ state: { count: 0 }, request(_, call) { env.reply(call, ++this.state.count); } }),
    always: { counts: ({ nodes, history }) => nodes[0].state.count === history.length },
    sometimes: { restarted: ({ nodes }) => nodes[0].incarnation > 0 },
  });`,
});
mkdirSync(join(cwd, 'node_modules'));
symlinkSync(PROJECT, join(cwd, 'node_modules/fivenines'));
const call = (command: string, ...words: string[]) =>
  fivenines([command, 's.yaml', '--plugin', 'p.mjs', ...words], { cwd, keepsPlugins: true });

describe('a system as a plug-in', () => {
  it('is hunted, drawn and replayed', () => {
    expect(call('hunt', '--out', 'out').status).toBe(1);
    expect(readFileSync(join(cwd, 'out/counts.html'), 'utf8')).toContain('&lt;b&gt;');
    expect(call('explore', '--replay', 'out/counts.steps.json').status).toBe(1);
  });

  it('is hunted alike on threads, in shards, and after a resumption', () => {
    const hunt = (out: string, runs: number, ...words: string[]) =>
      call('hunt', '--ignore', 'counts', '--runs', `${runs}`, '--out', out, '--jobs', '1', ...words);
    const reportIn = (out: string): string => readFileSync(join(cwd, out, 'system-hunt.json'), 'utf8');
    expect(hunt('whole', 600, '--jobs', '2').status).toBe(0);
    hunt('resumed', 500, '--shard', '1/2');
    expect(hunt('resumed', 600, '--shard', '1/2', '--resume').stderr).toContain('has 500 runs');
    hunt('second', 600, '--shard', '2/2');
    expect(fivenines(['merge', 'resumed', 'second', '--out', 'merged'], { cwd, fresh: true }).status).toBe(0);
    expect(reportIn('merged')).toBe(reportIn('whole'));
  });

  it.each([
    ['explore --crashes 1', 1, 'counts is violated in 3 steps'],
    ['run --no-report --cause-budget 0', 1, 'counts'],
    ['run --no-report --cause-budget 0 --set faults=[]', 0, 'No request failed'],
    ['run --set topology.nodes=4', 2, 'counter cannot run on 4 nodes'],
    ['hunt --runs 20 --faults none', 3, 'no run reached restarted'],
    ['hunt --runs 20 --ignore counts', 0, 'no violations found'],
    ['hunt --voters 3', 2, 'does not take --voters'],
  ])('%s ends with %i', (line, code, text) => {
    const [command, ...words] = line.split(' ');
    const { status, stdout, stderr } = call(command, ...words);
    expect(stdout + stderr).toContain(text);
    expect(status).toBe(code);
  });

  it('is hunted with the clock faults of its file, and says how it treats the others', () => {
    const { status, stdout } = fivenines(['hunt', 'skew.yaml', '--plugin', 'clocks.mjs', '--jobs', '1'], {
      cwd,
    });
    expect(stdout).toContain('has its wall clock set');
    expect(stdout).toContain("the file's fault clock-skew is hunted as clock-skew");
    expect(stdout).toContain("the file's fault crash is not injected as written");
    expect(stdout).toContain("the file has 3 nodes, and the hunt has the definition's 2 to 3");
    expect(status).toBe(1);
  });

  it.each([
    ['run --no-report --cause-budget 0 --plugin stuck.mjs', 1, /converged, seed .* the property is false/],
    [
      'run --no-report --cause-budget 0 --plugin busy.mjs',
      0,
      /none found\n +converged of bank: not checked.*\n +rare of bank: not reached/,
    ],
    ['explore --plugin variants.mjs --protocol variant --operations 1', 0, /3 × teller/],
    ['explore --plugin variants.mjs --protocol pair --operations 1', 2, /pair cannot run on 3 nodes/],
    ['explore --plugin variants.mjs --protocol pair --operations 1 --replicas 2', 0, /2 × teller/],
    ['run --no-report --cause-budget 0 --plugin variants.mjs', 1, /rules\s+out[^)]*a\s+crash\s+of\s+teller0/],
    ['play --plugin testing.mjs', 2, /imports fivenines\/testing \(in testing.mjs\), which/],
  ])('%s ends with %i', (line, code, text) => {
    const [command, ...words] = line.split(' ');
    const { status, stdout, stderr } = fivenines([command, 's.yaml', ...words], { cwd, keepsPlugins: true });
    expect(stdout + stderr).toMatch(text);
    expect(status).toBe(code);
  });
});
