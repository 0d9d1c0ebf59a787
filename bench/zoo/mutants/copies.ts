/** Primary–backup replication: who may take over, who may still act, and what counts as acknowledged. */
import type { Mutant, Patch } from '../mutant.ts';

const FOLDER = 'algorithms/replication';
const PRIMARY = `${FOLDER}/primary-backup/primary.ts`;
const BACKUP = `${FOLDER}/primary-backup/backup.ts`;
const TAKE = `${FOLDER}/receive-log.ts`;
const ACKNOWLEDGE = `${FOLDER}/primary-backup/acknowledge.ts`;
const GROUP = `${FOLDER}/configuration/group-view.ts`;

/** The last two see what the others follow from. */
const LOST = ['acknowledged-writes-kept', 'linearizability', 'update-propagation', 'log-matching'];

const mutant = (
  id: string,
  wrong: string,
  source: string,
  pattern: string,
  decisions: number,
  ...patches: readonly Patch[]
): Mutant => ({ id, protocol: 'primary-backup', wrong, source, properties: LOST, pattern, decisions, patches });

export const copies: readonly Mutant[] = [
  mutant(
    'B1',
    'promotes a backup without asking enough replicas what they have acknowledged',
    'cloudnative-pg#1688',
    'the backup that the write waited for is down, the primary crashes',
    3,
    {
      file: ACKNOWLEDGE,
      find: "if (acknowledge === 'semi-synchronous' && answers.size < backups - replicas + 1) return undefined;",
      replace: '',
    },
  ),
  mutant(
    'B2',
    'promotes the next backup in order instead of the most up-to-date one',
    'MySQL 8 manual, semisynchronous replication: "the most up to date"',
    'a write that reached one backup only, then the primary dies',
    3,
    {
      file: ACKNOWLEDGE,
      find: 'y.term - x.term || y.index - x.index || Number(b === preferred) - Number(a === preferred) || a - b,',
      replace: 'Number(b === preferred) - Number(a === preferred) || a - b || x.index - y.index,',
    },
  ),
  mutant(
    'B3',
    'stays primary although no replica has responded for longer than its lease',
    'cilium PR#42920; PacificA §2.4',
    'cut off the primary, overwrite a key elsewhere, read it at the primary',
    2,
    {
      file: GROUP,
      find: 'this.others().every((other) => this.silence(other) < LEASE_SHARE * failureTimeout)',
      replace: 'true',
    },
  ),
  mutant(
    'B4',
    'its lease depends only on current members, and ignores a replica that is joining',
    'found by a hunt of this project',
    'cut off a primary that was alone while a second replica joins',
    2,
    {
      file: GROUP,
      find: 'this.others().every((other) => this.silence(other) < LEASE_SHARE * failureTimeout)',
      replace: 'this.membersBut(this.self).every((other) => this.silence(other) < LEASE_SHARE * failureTimeout)',
    },
  ),
  mutant(
    'B5',
    'a backup acknowledges updates that are not on its disk yet',
    'KIP-966',
    'crash the primary, then the backup before its sync finishes',
    2,
    {
      file: TAKE,
      find: 'durable: () => Math.min(log.state.durable, state.matched),',
      replace: 'durable: () => state.matched,',
    },
    {
      file: BACKUP,
      find: 'if (log.state.durable >= receiver.state.matched) receiver.tell(from);',
      replace: 'receiver.tell(from);',
    },
  ),
  mutant(
    'B6',
    'a new primary serves reads before the updates that it inherited are committed',
    'PacificA §2.3, reconciliation',
    'a read right after a failover, and another failover',
    3,
    {
      file: PRIMARY,
      find: 'if (store.committed() < this.state.inherited) this.reads.push(request);',
      replace: 'if (false) this.reads.push(request);',
    },
  ),
  mutant(
    'B7',
    'a late full copy replaces a log that has advanced since',
    'found by a hunt of this project',
    'delay the copy, then a write and a failover',
    4,
    {
      file: TAKE,
      find: 'if (state.matched >= position.index || log.termAt(position.index) === position.term) {',
      replace: 'if (log.last.index === position.index) {',
    },
    { file: TAKE, find: 'if (position.index < own) {', replace: 'if (false) {' },
  ),
  mutant(
    'B8',
    'a rejoining replica keeps its own updates instead of those written in the meantime',
    'KIP-841',
    'a write that no other replica has, a failover, a write, a failover back',
    4,
    {
      file: TAKE,
      find: 'index > position.index && log.termAt(index) !== term);',
      replace: 'index > position.index && log.termAt(index) === undefined && term > 0);',
    },
  ),
  mutant(
    'B9',
    'a write whose client has given up waiting for the backups counts as committed, and is read',
    'patroni#1412',
    'cut off the primary from its backups, and write there until the client retries',
    2,
    {
      file: PRIMARY,
      find: "const isRead = request.command.op === 'read';",
      replace: `const isRead = request.command.op === 'read';
    for (const [index, { from, operation, attempt }] of this.writes) {
      if (from !== request.from || operation !== request.operation || attempt >= request.attempt) continue;
      this.writes.delete(index);
      this.apply(Math.min(index, store.log.state.durable));
    }`,
    },
  ),
];
