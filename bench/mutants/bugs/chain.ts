/** Chain replication: which replica speaks for the tail, and what is passed on in which order. */
import type { Mutant } from '../mutant.ts';
import { LOST_UPDATE } from '../symptoms.ts';

export const chain: readonly Mutant[] = [
  {
    id: 'C1',
    protocol: 'chain',
    set: 'seen',
    wrong: 'the tail’s predecessor serves reads before it is told that it is the tail',
    source: 'OSDI ’04, §3.3',
    properties: LOST_UPDATE,
    pattern: 'a write, and a read at the tail’s predecessor',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/replication/chain/chain-replica.ts',
        find: 'const atTail = isTail(group);',
        replace: 'const atTail = isTail(group) || (group.isMember() && successorOf(group) === tailOf(group));',
      },
    ],
  },
  {
    id: 'C2',
    protocol: 'chain',
    set: 'seen',
    wrong: 'a tail serves reads although the chain may have been reconfigured without it',
    source: 'OSDI ’04, §3 assumes fail-stop, which partitions violate',
    properties: LOST_UPDATE,
    pattern: 'cut off the tail, write, read there',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/replication/chain/chain-replica.ts',
        find: '} else if (atTail && group.holdsMemberLease()) {',
        replace: '} else if (atTail) {',
      },
    ],
  },
  {
    id: 'C3',
    protocol: 'chain',
    set: 'seen',
    wrong: 'the old tail keeps serving when its successor may already have taken over',
    source: 'OSDI ’04, §3.3, extending a chain',
    properties: LOST_UPDATE,
    pattern: 'the old tail is not told that it has a successor, and receives a read',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/replication/chain/chain-replica.ts',
        find: 'if (isTail(this.group) && !downstream.state.resigned)',
        replace: 'if (isTail(this.group))',
      },
      {
        file: 'algorithms/replication/chain/chain-replica.ts',
        find: '} else if (atTail && this.downstream.state.resigned) {',
        replace: '} else if (false) {',
      },
    ],
  },
  {
    id: 'C4',
    protocol: 'chain',
    set: 'seen',
    wrong: 'forwards updates that are not on its own disk yet',
    source: 'OSDI ’04, §3.1, update propagation invariant',
    properties: LOST_UPDATE,
    pattern: 'the head loses power before its sync finishes, and restarts at once',
    decisions: 2,
    // Nor does an acknowledgement wait for the disk. One that overtook it would be forgotten: another mistake, which stalls the chain.
    patches: [
      {
        file: 'algorithms/replication/chain/downstream.ts',
        find: 'ready: () => log.state.durable,',
        replace: 'ready: () => log.last.index,',
      },
      {
        file: 'algorithms/replication/chain/chain-replica.ts',
        find: 'log.write([{ index: log.last.index + 1, term: group.term(), request }]);\n      log.flush();',
        replace:
          'log.write([{ index: log.last.index + 1, term: group.term(), request }]);\n      log.flush();\n      this.forward();',
      },
      {
        file: 'algorithms/replication/chain/chain-replica.ts',
        find: 'commit(Math.min(shipment.durable, log.state.durable), false);',
        replace: 'commit(Math.min(shipment.durable, log.last.index), false);',
      },
    ],
  },
  {
    id: 'C5',
    protocol: 'chain',
    set: 'seen',
    wrong: 'resumes from the index of the last update, regardless of which head accepted it',
    source: 'KIP-101, truncation by high watermark',
    properties: LOST_UPDATE,
    pattern: 'the head has a write that no other replica receives, and rejoins after the others have advanced',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/replication/chain/downstream.ts',
        find: 'log.termAt(position.index) === position.term && position.index <= log.state.durable;',
        replace: 'position.index <= log.state.durable;',
      },
      {
        file: 'algorithms/replication/receive-log.ts',
        find: 'log.termAt(before.index) === before.term) return undefined;',
        replace: 'before.index <= log.last.index) return undefined;',
      },
    ],
  },
  {
    id: 'C6',
    protocol: 'chain',
    set: 'seen',
    wrong: 'does not forward the updates that its new successor lacks',
    source: 'OSDI ’04, §3.2, Sent',
    properties: LOST_UPDATE,
    pattern: 'a middle replica crashes with an update that the tail does not have',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/replication/chain/chain-replica.ts',
        find: 'if (predecessor !== undefined) receiver.tell(predecessor, log.last.index + 1);',
        replace: '',
      },
      {
        file: 'algorithms/replication/chain/chain-replica.ts',
        find: 'if (from === successorOf(this.group)) this.commit(Math.min(shipment.durable, log.state.durable), false);',
        replace: 'if (from === successorOf(this.group)) this.commit(log.state.durable, false);',
      },
    ],
  },
  {
    id: 'C7',
    protocol: 'chain',
    set: 'seen',
    wrong: 'a joining replica is appended to the chain before it has fully caught up',
    source: 'OSDI ’04, §3.3',
    properties: LOST_UPDATE,
    pattern: 'writes while a replica rejoins, and a read there',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/replication/chain/downstream.ts',
        find: 'if (state.newcomer?.process !== process || shipment.durable < this.store.committed()) return;',
        replace: 'if (state.newcomer?.process !== process) return;',
      },
    ],
  },
  {
    id: 'H9',
    protocol: 'chain',
    set: 'seen',
    wrong: 'a member lease counts from the arrival of the grant, not from the request',
    source: 'Gray and Cheriton, Leases (SOSP 1989): the holder must allow for the delay of the grant',
    properties: ['lease-reads', 'replica-reads', 'linearizability'],
    pattern:
      'Reads at the tail: a grant to the tail is delayed while the tail is removed and the new tail acknowledges a write. The grant arrives before the new configuration, and the old tail serves a stale read.',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/replication/configuration/group.ts',
        find: 'extendMemberLease(this, lease.from, lease.lasts)',
        replace: 'extendMemberLease(this, this.environment.now(), lease.lasts)',
      },
    ],
  },
  {
    id: 'H10',
    protocol: 'chain',
    set: 'seen',
    wrong: 'a restarted tail forgets that it may have proposed a successor',
    source: 'OSDI ’04, §3.3: the old tail stops acting as the tail before the new one starts',
    properties: [...LOST_UPDATE, 'acknowledged-copies', 'lease-reads', 'replica-reads'],
    pattern:
      'Reads at the tail: the tail proposes a newcomer, restarts while the proposal is delayed, and acknowledges a write alone. The proposal takes effect, and the newcomer serves a read without that write.',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/replication/chain/downstream.ts',
        find: 'restarted && isTail(group) && group.members().length < replicas',
        replace: 'false',
      },
    ],
  },
  {
    id: 'J10',
    protocol: 'chain',
    set: 'seen',
    wrong: 'the head hands over once its log is on its own disk, not once the whole chain has it',
    source: 'Chain replication §3.1: the update propagation invariant',
    properties: LOST_UPDATE,
    pattern:
      'An update is on the disk of the head, but delayed on its way down, when an operator makes the tail the head. The new head lacks an update that its successor has, and gives the same index to another one.',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/replication/chain/chain-replica.ts',
        find: 'hasEverything: () => store.committed() === log.last.index,',
        replace: 'hasEverything: () => log.state.durable === log.last.index,',
      },
    ],
  },
  {
    id: 'J11',
    protocol: 'chain',
    set: 'seen',
    wrong: 'a replica that was removed from the chain still assumes that its whole log matches',
    source: 'Chain replication §3.3: a new tail starts from the history of the current tail',
    properties: [...LOST_UPDATE, 'replica-reads'],
    pattern:
      'An isolated head stores an update and is removed. It rejoins before the chain has written that index, keeps the update, and commits it as the new tail although no predecessor has it.',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/replication/chain/chain-replica.ts',
        find: 'receiver.state.matched = group.isMember() ? log.last.index : 0;',
        replace: 'receiver.state.matched = log.last.index;',
      },
    ],
  },
];
