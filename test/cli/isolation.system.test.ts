import { readFileSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { TRANSACTIONS_BYTES_MAX } from '../../src/host/files/read-history.ts';
import { fivenines, folderWith } from './fivenines.ts';

const WRITE_SKEW = `{:type :invoke, :value [[:r :x nil] [:append "<b>" 1]]}
{:type :invoke, :value [[:r "<b>" nil] [:append :x 1]]}
{:process :nemesis, :type :info, :f :kill}
#jepsen.history.Op{:type :ok, :value [[:r "<b>" nil] [:append :x 1]]}
{:type :ok, :value [[:r :x []] [:append "<b>" 1]]}
`;
const isolation = (text: string, ...words: string[]) => {
  const cwd = folderWith({ h: text });
  return { cwd, ...fivenines(['isolation', 'h', ...words], { cwd }) };
};
const ok = (steps: string, more = ''): string => `{"type":"ok","value":[${steps}]${more}}\n`;

describe('isolation', () => {
  it('exits with 0, 1 or 3', () => {
    expect(isolation(WRITE_SKEW, '--model', 'snapshot-isolation').status).toBe(0);
    expect(isolation(WRITE_SKEW, '--model', 'read-committed,serializable').status).toBe(1);
    expect(isolation('{"type":"invoke","value":[["w",1,1]]}').status).toBe(3);
  });

  it('explains a cycle in the terminal and on a page, where keys stay text', () => {
    const { cwd, stdout } = isolation(WRITE_SKEW, '--html', 'why.html');
    expect(stdout).toContain('T2 → T1  rw  T2 read key "<b>" = [], so it missed that T1 appended 1 to key "<b>".');
    const page = readFileSync(join(cwd, 'why.html'), 'utf8');
    expect(page).toMatch(/G2-item[\s\S]*<svg class="cycle"/);
    expect(page).not.toContain('"<b>');
  });

  it.each([
    ['cut off', WRITE_SKEW.slice(0, -4), /h:5:.*missing at the end/s],
    ['cut off in JSON', ok('["w",1,1]') + ok('["w",1,2]').slice(0, -5), /h:2:.*not JSON/s],
    ['without its beginning', WRITE_SKEW.replace(/.*\n/, ''), /h:4:.*never invoked/s],
    ['with a value written twice', ok('["w",1,1]') + ok('["w",1,1]'), /h:2:.*twice: here and in line 1/s],
    ['with both kinds of writes', ok('["w",1,1]') + ok('["append",2,1]'), /h:2:.*mixes lists and registers/s],
    ['with a list read from a register', ok('["w",1,1]') + ok('["r",1,[1]]'), /h:2:.*mixes lists and registers/s],
    ['of other operations', '{"process":0,"type":"invoke","f":"write","value":3}', /h:1:.*3 is not a transaction/s],
    ['out of order', ok('["w",1,1]', ',"time":2') + ok('["w",1,2]', ',"time":1'), /h:2:.*time runs backwards/s],
    ['that is empty', '', /contains no transaction/],
  ])('refuses a history %s', (_, text, message) => {
    expect(isolation(text)).toMatchObject({ status: 2, stdout: '', stderr: expect.stringMatching(message) });
  });

  it('refuses a file beyond the size limit', () => {
    const cwd = folderWith({ h: '' });
    truncateSync(join(cwd, 'h'), TRANSACTIONS_BYTES_MAX + 1);
    expect(fivenines(['isolation', 'h'], { cwd })).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('500 MiB'),
    });
  });
});
