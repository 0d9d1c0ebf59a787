/** @overBudget Each call runs a program, and so needs a new process. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { fivenines, PROJECT, temporaryFolder } from './fivenines.ts';

const BROADCAST = join(PROJECT, 'examples/maelstrom/broadcast.ts');
const FLAGS = '-w broadcast --node-count 5 --time-limit 5 --rate 10 --nemesis partition'.split(' ');
const maelstrom = (words: string[], cwd?: string) => fivenines(['maelstrom', 'test', ...words], { cwd });

describe('maelstrom test', () => {
  it('gives the same results with any number of threads', () => {
    const [one, two] = ['1', '2'].map((jobs) =>
      maelstrom([...FLAGS, '--bin', BROADCAST, '--test-count', '4', '--json', '--jobs', jobs]),
    );
    expect(one.status).toBe(0);
    expect(JSON.parse(one.stdout)).toMatchObject({ valid: true, tests: [1, 2, 3, 4].map((seed) => ({ seed })) });
    expect(two.stdout).toBe(one.stdout);
  });

  it('shrinks a failure, draws it, and names the command that replays it', () => {
    const cwd = temporaryFolder();
    const found = maelstrom([...FLAGS, '--bin', BROADCAST, 'once', '--test-count', '20', '--jobs', '1'], cwd);
    expect(found.status).toBe(1);
    expect(found.stdout).toMatch(/lost-element[\s\S]*1 request and 1 fault/);
    expect(readFileSync(join(cwd, 'reports/maelstrom-broadcast/index.html'), 'utf8')).toContain('message lost');
    const [, command] = /^Replay: npx fivenines (.*)$/m.exec(found.stdout) ?? [];
    expect(fivenines(command.split(' '), { cwd }).stdout).toBe(found.stdout);
  });

  it('runs a script without an extension, logs it, and keeps what it prints as text', () => {
    const cwd = temporaryFolder();
    const script = `#!/usr/bin/env node\nconsole.error('started\\x1b[2J');\nconsole.log('<script>alert(1)</script>');`;
    writeFileSync(join(cwd, 'server'), script);
    const { status, stdout, stderr } = maelstrom(['-w', 'echo', '--bin', 'server', '--log-stderr', '--out', 'o'], cwd);
    expect([status, stdout]).toEqual([1, expect.stringContaining('is not JSON')]);
    expect(stderr).toContain('n0 started[2J');
    expect(readFileSync(join(cwd, 'o/index.html'), 'utf8')).not.toContain('<script>');
  });

  describe.each([
    ['kafka', 'kafka.ts', 'inconsistent-offsets'],
    ['txn-list-append', 'txn.ts', 'incompatible-order'],
    ['txn-rw-register', 'txn.ts', 'lost-update'],
  ])('-w %s', (workload, example, property) => {
    const flags =
      '--node-count 2 --concurrency 2n --time-limit 1 --rate 300 --max-writes-per-key 4 --availability total --nemesis partition'.split(
        ' ',
      );
    const words = ['-w', workload, '--bin', join(PROJECT, 'examples/maelstrom', example), ...flags];

    it('accepts the example', () => expect(maelstrom(words).status).toBe(0));

    it('rejects nodes that share nothing, and shrinks and replays that', () => {
      const cwd = temporaryFolder();
      const found = maelstrom([...words, 'local', '--consistency-models', 'cursor-stability'], cwd);
      expect(found.status).toBe(1);
      expect(found.stdout).toMatch(new RegExp(`: ${property}\\n[^]*Shrunk to 2 nodes, [2-4] requests and 0 faults`));
      const [, command] = /^Replay: npx fivenines (.*)$/m.exec(found.stdout) ?? [];
      expect(fivenines(command.split(' '), { cwd }).stdout).toBe(found.stdout);
      if (workload === 'kafka') return;
      expect(fivenines(['isolation', `reports/maelstrom-${workload}/history.jsonl`], { cwd }).stdout).toContain(
        property,
      );
    });
  });

  it('reports nodes that answer errors with errors, before it shrinks the test', () => {
    const cwd = temporaryFolder();
    const script = `const { writeSync } = require('fs');
      require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
        const { src, dest, body } = JSON.parse(line);
        const send = (to, body) => writeSync(1, JSON.stringify({ src: dest, dest: to, body }) + '\\n');
        if (body.type === 'echo') send(dest === 'n0' ? 'n1' : 'n0', { type: 'news' });
        send(src, { type: src[0] === 'c' ? body.type + '_ok' : 'error', echo: body.echo, in_reply_to: body.msg_id });
      });`;
    writeFileSync(join(cwd, 'node.cjs'), script);
    const { status, stdout, stderr } = maelstrom(['-w', 'echo', '--bin', 'node.cjs', '--node-count', '2'], cwd);
    expect(status).toBe(1);
    expect(stderr).toMatch(/^Seed 1 fails with message-storm: .*each other's errors.*\nShrinking/);
    expect(stdout).toContain('Shrunk to 2 nodes, 1 request');
  });

  it.each([
    ['node.ts', 'for await (const chunk of Deno.stdin.readable) console.log(chunk);', /API of Deno is not simulated/],
    ['node.ts', "import { stdin } from 'bun'; stdin.stream();", /API of Bun is not simulated/],
    ['node', '#!/usr/bin/env -S deno run\n', /starts deno, and only Node\.js is simulated/],
    ['node', '\x7fELF\x02\x01', /not JavaScript or TypeScript for Node\.js\. Native binaries/],
  ])('refuses another runtime in %s: %j', (file, text, message) => {
    const cwd = temporaryFolder();
    writeFileSync(join(cwd, file), text);
    expect(maelstrom(['--bin', file], cwd)).toMatchObject({ status: 2, stderr: expect.stringMatching(message) });
  });

  it('refuses an empty file', () => {
    const cwd = temporaryFolder();
    writeFileSync(join(cwd, 'empty.js'), '');
    const refusal = { status: 2, stderr: expect.stringContaining('empty.js has no code to run') };
    expect(maelstrom(['--bin', 'empty.js'], cwd)).toMatchObject(refusal);
  });

  it.each([
    [['--bin', BROADCAST, '–-nemesis', 'partition'], /"–-nemesis" begins with a typographic dash.*type --nemesis/],
    [['--bin', BROADCAST, '—w', 'echo'], /typographic dash.*type -w /],
    [['--bin', BROADCAST, '--consistency-models', 'read-commited'], /did you mean read-committed/],
    [['-w', 'brodcast', '--bin', BROADCAST], /did you mean broadcast/],
    [['--bin', join(PROJECT, 'LICENSE')], /is not JavaScript or TypeScript/],
    [['--bin', 'missing.js'], /cannot read --bin missing\.js/],
    [['-w', 'g-set', '--bin', BROADCAST, '--rate', '9000'], /540,000 requests, and g-set allows 20,000/],
  ])('refuses %j', (words, message) => {
    expect(maelstrom(words)).toMatchObject({ status: 2, stderr: expect.stringMatching(message) });
  });
});
