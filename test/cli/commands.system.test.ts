import { describe, expect, it } from 'vitest';
import { fivenines, folderWith, SMALL } from './fivenines.ts';

describe('fivenines', () => {
  it.each(['run', 'compare', 'validate', 'list', 'schema'])('%s --help shows an example', (command) => {
    const { status, stdout } = fivenines([command, '--help']);
    expect(status).toBe(0);
    expect(stdout).toMatch(/Examples:\n.*fivenines/s);
  });

  it.each(['run -h', 'help run', 'run a.yaml help'])('%s shows the help of the command', (words) => {
    expect(fivenines(words.split(' '))).toMatchObject({ status: 0, stdout: fivenines(['run', '--help']).stdout });
  });

  it.each([
    ['run shop', /^shop: no such file: did you mean \S*scenarios\/shop.yaml\?/],
    ['hunt raft', /did you mean \S*scenarios\/hunt\/raft.yaml\?/],
    ['validate scenarios/Five_Nines.yml', /did you mean \S*scenarios\/five-nines.yaml\?/],
    ['run small', /did you mean small.yaml\?/],
    ['run ship.yaml', /^ship.yaml: no such file\n/],
  ])('%s names the file that was probably meant', (words, message) => {
    const { status, stderr } = fivenines(words.split(' '), { cwd: folderWith() });
    expect([status, stderr]).toEqual([2, expect.stringMatching(message)]);
  });

  it('--version prints the version', () => {
    expect(fivenines(['--version']).stdout).toMatch(/^\d+\.\d+\.\d+\n$/);
  });

  it('validate accepts a good file and refuses a bad one, also as JSON', () => {
    const cwd = folderWith({ 'good.yaml': SMALL, 'bad.yaml': 'name: bad\nduraton: 3s\n' });
    expect(fivenines(['validate', 'good.yaml'], { cwd })).toMatchObject({ status: 0, stdout: 'good.yaml: valid\n' });
    const bad = fivenines(['validate', 'good.yaml', 'bad.yaml'], { cwd });
    expect(bad.status).toBe(2);
    expect(bad.stderr).toMatch(/bad\.yaml:2:1: .*duraton/);
    const json = fivenines(['validate', 'bad.yaml', '--json'], { cwd });
    expect(json.status).toBe(2);
    const [outcome] = JSON.parse(json.stdout) as { valid: boolean; problems: { line: number }[] }[];
    expect(outcome.valid).toBe(false);
    expect(outcome.problems.map(({ line }) => line)).toContain(2);
  });

  it('validate --print shows how a scenario was understood, as a scenario', () => {
    const cwd = folderWith({ 'good.yaml': SMALL });
    const { status, stdout, stderr } = fivenines(['validate', '--print', 'good.yaml'], { cwd });
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    expect(stdout).toMatch(/^# good\.yaml\nname: /);
    const again = folderWith({ 'good.yaml': stdout });
    expect(fivenines(['validate', '--print', 'good.yaml'], { cwd: again }).stdout).toBe(stdout);
    const [{ printed }] = JSON.parse(fivenines(['validate', '--print', '--json', 'good.yaml'], { cwd }).stdout);
    expect(`# good.yaml\n${printed}`).toBe(stdout);
  });

  it('validate applies --set', () => {
    const cwd = folderWith();
    const printed = fivenines(['validate', '--print', '--set', 'duration=3h', 'small.yaml'], { cwd });
    expect(printed).toMatchObject({ status: 0, stdout: expect.stringContaining('\nduration: 3h\n') });
    const wrong = fivenines(['validate', 'small.yaml', '--set', 'services.store.consensus=rafft'], { cwd });
    expect(wrong).toMatchObject({ status: 2, stderr: expect.stringContaining('rafft') });
  });

  it('suggests --set only where the command has it', () => {
    expect(fivenines(['validate', 'a.yaml', '--duration', '1h']).stderr).toContain('use --set duration=');
    expect(fivenines(['play', 'a.yaml', '--duration', '1h']).stderr).not.toContain('--set');
    expect(fivenines(['play', 'a.yaml', '--set', 'duration=1h']).stderr).toContain('this command has no --set');
  });

  it('list knows its topics', () => {
    const all = fivenines(['list']);
    expect(all.status).toBe(0);
    for (const word of ['faults', 'consensus', 'distributions', 'arrivals', 'keys']) expect(all.stdout).toContain(word);
    const faults = fivenines(['list', 'faults']);
    expect(faults.stdout).toMatch(/slow-disk[\s\S]*factor/);
    expect(JSON.parse(fivenines(['list', 'faults', '--json']).stdout)).toBeInstanceOf(Array);
    const typo = fivenines(['list', 'fautls']);
    expect(typo).toMatchObject({
      status: 2,
      stderr: 'fivenines: unknown topic "fautls": did you mean faults?\n',
    });
  });

  it('schema is a JSON Schema', () => {
    const { status, stdout } = fivenines(['schema']);
    expect(status).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({ type: 'object' });
  });
});

it('an expectation on a count is per run', () => {
  const text = `duration: 20s
runs: 3
services: {web: {kind: pool, instances: 1, serviceTime: 1ms}}
clients: {probes: {target: web, every: 1s}}
faults: [{crash: web-1, at: 5s, for: 5s}]
expect: [incidents < 2, violations == 0]
`;
  const { stdout } = fivenines(['run', 'x.yaml', '--no-report'], { cwd: folderWith({ 'x.yaml': text }) });
  expect(stdout).toMatch(/✓ incidents < 2 +1 per run\n.*violations == 0\n/);
});
