/** `fivenines explore` from the command line. The tutorial's test has a counterexample and its replay. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { fivenines, folderWith, PROJECT, temporaryFolder } from './fivenines.ts';

const RAFT = join(PROJECT, 'scenarios/hunt/raft.yaml');

describe('explore', () => {
  it('prints explore.json with --json', () => {
    const cwd = temporaryFolder();
    const words = ['explore', RAFT, '--protocol', 'multi-paxos', '--timeouts', '1', '--out', 'out', '--json'];
    const { status, stdout } = fivenines(words, { cwd });
    expect(status).toBe(0);
    expect(stdout).toBe(readFileSync(join(cwd, 'out/explore.json'), 'utf8'));
    expect(JSON.parse(stdout)).toMatchObject({
      schema: 1,
      protocol: 'multi-paxos',
      verdict: 'holds',
      bounds: { replicas: 3 },
    });
  });

  it.each([
    [['--timeouts', '0'], 'inconclusive: goals were not reached'],
    [['--terms', '2', '--memory', '1MiB'], 'stopped at depth 0: the memory limit was reached'],
  ])('ends with exit code 3 for %s', (words, verdict) => {
    const { status, stdout } = fivenines(['explore', RAFT, ...words]);
    expect(stdout).toMatch(new RegExp(`${verdict}\n  Bounds .*\n  States +1, depth 0`));
    expect(status).toBe(3);
  });

  it.each([
    [['lease.yaml'], 'cannot explore readMode: lease'],
    [[RAFT, '--crashes', 'x'], '--crashes takes a whole number from 0 to 15'],
    [[RAFT, '--duplicates', '1'], 'streams do not duplicate messages'],
    [[RAFT, '--protocol', 'swim'], '"swim" is not a consensus protocol'],
    [[RAFT, '--replay', 'bad.transcript'], 'bad.transcript: line 2: unknown directive "tock"'],
    [[RAFT, '--replay', 'empty.transcript'], 'the file boots no replicas'],
    [[RAFT, '--replay', 'bad.transcript', '--terms', '1'], 'takes no --terms'],
  ])('refuses %s', (words, message) => {
    const lease = readFileSync(RAFT, 'utf8').replace('consensus: raft', 'consensus: raft, options: {readMode: lease}');
    const cwd = folderWith({ 'lease.yaml': lease, 'bad.transcript': 'boot 3\ntock n1\n', 'empty.transcript': '' });
    const { status, stderr } = fivenines(['explore', ...words], { cwd });
    expect(stderr).toContain(message);
    expect(status).toBe(2);
  });
});
