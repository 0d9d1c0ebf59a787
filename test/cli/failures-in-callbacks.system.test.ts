/** An error outside the command's own chain of promises never ends the program with the exit code of a finding. */
import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { fivenines, folderWith, MAIN, SMALL } from './fivenines.ts';

describe('a hunt on a full disk', () => {
  it.runIf(process.platform !== 'win32').each([1, 2])(
    'ends with a message on %i threads, and can be resumed',
    (jobs) => {
      const cwd = folderWith();
      // The hunt is far too long to end by itself, so the write that fails is one of its timer.
      const limited = `ulimit -f 8; exec "${process.execPath}" "${MAIN}" hunt small.yaml --runs 1000000 --jobs ${jobs} --out full`;
      const { status, stderr } = spawnSync('sh', ['-c', limited], { cwd, encoding: 'utf8' });
      expect(stderr).toMatch(/^fivenines: cannot write to full: [^\n]*\n$/);
      expect(status).toBe(2);
      expect(fivenines(['hunt', 'small.yaml', '--runs', '3', '--out', 'full', '--resume'], { cwd }).status).toBe(0);
    },
  );
});

describe('an error that nothing catches', () => {
  /** The program's handler of SIGINT shows that its command has begun. */
  const once = (act: string): string =>
    `process.on('newListener', (event) => { if (event === 'SIGINT') setImmediate(() => { ${act} }); });`;

  it.each([
    ['an exception', "throw new Error('surprise');"],
    ['a rejection', "Promise.reject(new Error('surprise'));"],
  ])('is an internal error if it is %s', (_, act) => {
    const cwd = folderWith({ 'small.yaml': SMALL, 'fault.mjs': once(act) });
    const words = ['--import', './fault.mjs', MAIN, 'run', 'small.yaml', '--jobs', '1', '--no-report'];
    const { status, stderr } = spawnSync(process.execPath, words, { cwd, encoding: 'utf8' });
    expect(stderr).toMatch(/^fivenines: internal error, please report it:\nError: surprise/);
    expect(status).toBe(70);
  });

  it('is an internal error while the program loads', () => {
    const cwd = folderWith({ 'fault.mjs': "process.stderr.on = () => { throw new Error('surprise'); };" });
    const { status, stderr } = spawnSync(process.execPath, ['--import', './fault.mjs', MAIN, 'list'], {
      cwd,
      encoding: 'utf8',
    });
    expect(stderr).toContain('Error: surprise');
    expect(status).toBe(70);
  });

  it('is bad input if a plug-in throws it', () => {
    const plugin = "export default () => { setImmediate(() => { throw new Error('surprise'); }); };";
    const cwd = folderWith({ 'small.yaml': SMALL, 'late.mjs': plugin });
    const { status, stderr } = fivenines(['run', 'small.yaml', '--plugin', './late.mjs', '--no-report'], { cwd });
    expect(stderr).toMatch(/late\.mjs:1.* threw Error: surprise/);
    expect(status).toBe(2);
  });
});
