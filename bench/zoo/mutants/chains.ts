/** Chains, with and without apportioned queries: who speaks for the tail, what is passed on, and in which order it counts. */
import type { Mutant, Patch } from '../mutant.ts';

const FOLDER = 'algorithms/replication';
const CHAIN = `${FOLDER}/chain/chain-replica.ts`;
const DOWNSTREAM = `${FOLDER}/chain/downstream.ts`;
const CRAQ = `${FOLDER}/chain/craq.ts`;
const TAKE = `${FOLDER}/receive-log.ts`;

/** The last two see what the others follow from. */
const LOST = ['acknowledged-writes-kept', 'linearizability', 'update-propagation', 'log-matching'];

const mutantOf =
  (protocol: 'chain' | 'craq') =>
  (
    id: string,
    wrong: string,
    source: string,
    pattern: string,
    decisions: number,
    ...patches: readonly Patch[]
  ): Mutant => ({ id, protocol, wrong, source, properties: LOST, pattern, decisions, patches });

const inChain = mutantOf('chain');
const inCraq = mutantOf('craq');

export const chains: readonly Mutant[] = [
  inChain(
    'C1',
    'the tail’s predecessor serves reads before it is told that it is the tail',
    'OSDI ’04, §3.3',
    'a write, and a read at the tail’s predecessor',
    2,
    {
      file: CHAIN,
      find: 'const atTail = isTail(group);',
      replace: 'const atTail = isTail(group) || (group.isMember() && successorOf(group) === tailOf(group));',
    },
  ),
  inChain(
    'C2',
    'a tail serves reads although the chain may have been reconfigured without it',
    'OSDI ’04, §3 assumes fail-stop, which partitions violate',
    'cut off the tail, write, read there',
    3,
    { file: CHAIN, find: '} else if (atTail && group.holdsMemberLease()) {', replace: '} else if (atTail) {' },
  ),
  inChain(
    'C3',
    'the old tail keeps serving when its successor may already have taken over',
    'OSDI ’04, §3.3, extending a chain',
    'the old tail is not told that it has a successor, and receives a read',
    4,
    { file: CHAIN, find: 'if (isTail(this.group) && !downstream.state.resigned)', replace: 'if (isTail(this.group))' },
    { file: CHAIN, find: '} else if (atTail && this.downstream.state.resigned) {', replace: '} else if (false) {' },
  ),
  inChain(
    'C4',
    'forwards updates that are not on its own disk yet',
    'OSDI ’04, §3.1, update propagation invariant',
    'the head loses power before its sync finishes, and restarts at once',
    2,
    { file: DOWNSTREAM, find: 'ready: () => log.state.durable,', replace: 'ready: () => log.last.index,' },
    {
      file: CHAIN,
      find: 'log.write([{ index: log.last.index + 1, term: group.term(), request }]);\n      log.flush();',
      replace:
        'log.write([{ index: log.last.index + 1, term: group.term(), request }]);\n      log.flush();\n      this.forward();',
    },
    // Nor does an acknowledgement wait for the disk. One that overtook it would be forgotten: another mistake, which stalls the chain.
    {
      file: CHAIN,
      find: 'commit(Math.min(shipment.durable, log.state.durable), false);',
      replace: 'commit(Math.min(shipment.durable, log.last.index), false);',
    },
  ),
  inChain(
    'C5',
    'resumes from the index of the last update, regardless of which head accepted it',
    'KIP-101, truncation by high watermark',
    'the head has a write that no other replica receives, and rejoins after the others have advanced',
    3,
    {
      file: DOWNSTREAM,
      find: 'log.termAt(position.index) === position.term && position.index <= log.state.durable;',
      replace: 'position.index <= log.state.durable;',
    },
    {
      file: TAKE,
      find: 'log.termAt(before.index) === before.term) return undefined;',
      replace: 'before.index <= log.last.index) return undefined;',
    },
  ),
  inChain(
    'C6',
    'does not forward the updates that its new successor lacks',
    'OSDI ’04, §3.2, Sent',
    'a middle replica crashes with an update that the tail does not have',
    2,
    {
      file: CHAIN,
      find: 'if (predecessor !== undefined) receiver.tell(predecessor, log.last.index + 1);',
      replace: '',
    },
    {
      file: CHAIN,
      find: 'if (from === successorOf(this.group)) this.commit(Math.min(shipment.durable, log.state.durable), false);',
      replace: 'if (from === successorOf(this.group)) this.commit(log.state.durable, false);',
    },
  ),
  inChain(
    'C7',
    'a joining replica is appended to the chain before it has fully caught up',
    'OSDI ’04, §3.3',
    'writes while a replica rejoins, and a read there',
    3,
    {
      file: DOWNSTREAM,
      find: 'if (state.newcomer?.process !== process || shipment.durable < this.store.committed()) return;',
      replace: 'if (state.newcomer?.process !== process) return;',
    },
  ),
  inCraq(
    'A1',
    'answers a dirty key from the newest version that it has itself',
    'ATC ’09, §2.3',
    'a write in flight, a read upstream of the tail, a read at the tail',
    3,
    { file: CRAQ, find: 'else ask(request);', replace: 'else answer(request, newest(key));' },
  ),
  inCraq(
    'A2',
    'answers a dirty key from the last version that it knows to be committed',
    'ATC ’09, §2.3',
    'a write that the tail has answered, and a read upstream of the tail',
    2,
    { file: CRAQ, find: 'else ask(request);', replace: 'else answer(request, link.read(key));' },
  ),
  inCraq(
    'A3',
    'a replica serves reads although the chain may have been reconfigured without it',
    'ATC ’09, §5.3: a removed replica has to know that it was removed',
    'cut off a replica, write, read there',
    3,
    { file: CRAQ, find: 'if (!holdsMemberLease) return false;', replace: '' },
  ),
  inCraq(
    'A4',
    'asks the tail for the committed version, but still returns its old value',
    'ATC ’09, §2.3',
    'a write that the tail has answered, and a read upstream of the tail',
    2,
    { file: CRAQ, find: 'commit(message.committed);\n      answer(', replace: 'answer(' },
  ),
  inCraq(
    'A5',
    'a replica decides itself which version is committed, even if it is not the tail',
    'ATC ’09, §2.3',
    'a write in flight, and a read upstream of a tail that has resigned',
    3,
    {
      file: CRAQ,
      find: 'else ask(request);',
      replace: 'else { commit(log.state.durable); answer(request, link.read(key)); }',
    },
  ),
];
