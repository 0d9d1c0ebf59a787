import { afterEach, expect, it, vi } from 'vitest';
import { shellWord } from '../../../src/host/process/command-text.ts';

afterEach(() => vi.unstubAllEnvs());

function quoteOn(platform: string, word: string, msystem = ''): string {
  const original = process.platform;
  vi.stubEnv('MSYSTEM', msystem);
  Object.defineProperty(process, 'platform', { value: platform });
  try {
    return shellWord(word);
  } finally {
    Object.defineProperty(process, 'platform', { value: original });
  }
}

it.each([
  ['C:\\work\\shop.yaml', 'C:\\work\\shop.yaml'],
  ['--set=a.b=4', '--set=a.b=4'],
  ['', '""'],
  ["Ann's shop.yaml", `"Ann's shop.yaml"`],
  ['a=raft,multi-paxos', '"a=raft,multi-paxos"'],
  ['@a', '"@a"'],
  ['a&b', '"a&b"'],
  ['-test.v', '"-test.v"'],
  ['^TestVote$', '"^TestVote$"'],
  ['name="a b"', '"name=""a b"""'],
  ['my reports\\', '"my reports\\\\"'],
  ["Ann's $HOME", "'Ann''s $HOME'"],
  ['a`n', "'a`n'"],
])('on Windows, %s is written %s', (word, quoted) => {
  expect(quoteOn('win32', word)).toBe(quoted);
});

it('uses single quotes on Linux and in Git Bash', () => {
  expect(quoteOn('linux', "Ann's")).toBe("'Ann'\\''s'");
  expect(quoteOn('win32', 'C:\\work', 'MINGW64')).toBe("'C:\\work'");
});
