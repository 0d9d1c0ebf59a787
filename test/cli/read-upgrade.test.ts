import { describe, expect, it } from 'vitest';
import { readUpgrade } from '../../src/cli/hunt/space-of.ts';

describe('--upgrade', () => {
  it('names two versions, the earlier one first', () => {
    expect(readUpgrade(undefined)).toBeUndefined();
    expect(readUpgrade('raft..raft-2')).toEqual(['raft', 'raft-2']);
  });

  it.each([
    ['raft', 'takes two versions of a protocol, such as raft..raft-2'],
    ['raft..', 'takes two versions'],
    ['raft..raft-2..raft-3', 'takes two versions'],
    ['rafft..raft-2', 'unknown consensus protocol "rafft": did you mean raft?'],
    ['raft..raft2', '"raft2" is not the next version of raft: use raft-2'],
    ['raft-2..raft', '"raft" is not the next version of raft-2: there is none'],
    ['raft..multi-paxos', '"multi-paxos" is not the next version of raft'],
  ])('%s is refused', (text, reason) => expect(() => readUpgrade(text)).toThrow(reason));
});
