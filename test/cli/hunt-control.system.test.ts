/** `fivenines hunt`: restrictions, the limit on shrinking, storms, and the replay of findings from their files. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { HuntResult } from '../../src/host/campaigns/hunt/hunt-files.ts';
import { fivenines, folderWith } from './fivenines.ts';

const HUNT = readFileSync(new URL('../../scenarios/hunt/raft.yaml', import.meta.url), 'utf8');
const ALGORITHMS = new URL('../../dist/program/algorithms.js', import.meta.url).href;

/** Hunts a Raft whose replicas have `members` in place of their own. */
function huntRaftWith(members: string, words: readonly string[], prelude = '') {
  const plugin = `import { raft } from '${ALGORITHMS}';
    ${prelude}
    export default ({ registerConsensus }) => registerConsensus({ ...raft, name: 'mine', create(environment, machine, config) {
      const replica = raft.create(environment, machine, config);
      return { ...replica, ${members} };
    } });`;
  const cwd = folderWith({ 'raft.yaml': HUNT, 'mine.mjs': plugin });
  const options = ['--plugin', 'mine.mjs', '--protocol', 'mine', '--runs', '1', '--jobs', '1', '--out', 'out'];
  const { status, stdout } = fivenines(['hunt', 'raft.yaml', ...options, '--shrink-time', '0s', ...words], { cwd });
  const result: HuntResult = JSON.parse(readFileSync(join(cwd, 'out/hunt.json'), 'utf8'));
  return { status, stdout, result, cwd };
}

describe('fivenines hunt', () => {
  it('reports a storm as a finding whose file ends, and keeps to its restrictions', () => {
    const echoes = `receive(from, message) { environment.send(from, message, 64); environment.send(from, message, 64); }`;
    const restricted = ['--voters', '3', '--transport', 'datagram', '--faults', 'none', '--no-admin-operations'];
    const { status, result, cwd } = huntRaftWith(echoes, [...restricted, '--properties', 'linearizability']);
    expect(status).toBe(1);
    expect(result.restrictions).toMatchObject({ faults: [], voters: { min: 3, max: 3 }, transport: 'datagram' });
    expect(result.findings).toMatchObject([{ property: 'message-storm', replayed: true, fullyShrunk: false }]);
    const { file } = result.findings[0];
    expect(readFileSync(join(cwd, file), 'utf8')).toMatch(/maxEvents: \d+/);
    expect(readFileSync(join(cwd, file.replace(/yaml$/, 'txt')), 'utf8')).toMatch(
      /\d+ are raft\/(pre-vote|request-vote)/,
    );
  });

  it('warns of a finding that its file does not replay', () => {
    // State outside the replicas: only a thread that has made other runs before throws.
    const throws = `start(found) { if (++starts > 20) throw new Error('late'); replica.start(found); }`;
    const { status, stdout, result, cwd } = huntRaftWith(
      throws,
      ['--voters', '1', '--spares', '0', '--faults', 'none'],
      'let starts = 0;',
    );
    expect(status).toBe(1);
    expect(result.findings).toMatchObject([
      { property: 'exception', replayed: false, replayProblem: 'its run violates no property' },
    ]);
    expect(stdout).toContain('this finding does not replay');
    expect(existsSync(join(cwd, 'out/exception-1.play.html'))).toBe(false);
  });
});
