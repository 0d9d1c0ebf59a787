/** The instances that a replica knows: one row for each proposer. */
import type { KeyValueCommand } from '../../state-machine/key-value-command.ts';
import type { InstanceId, InstanceValue, Vector } from '../instance-events.ts';
import type { AcceptRound, PreAcceptRound } from './commit.ts';
import type { RecoveryRound } from './recovery.ts';
import type { OpenRequest } from './requests.ts';
import type { RoundTimer } from './timeouts.ts';

export type Phase = 'initial' | 'pre-accepted' | 'accepted' | 'committed';

/** The durable state of an instance. */
export interface Vote {
  phase: Phase;
  /** The highest ballot that the replica has joined. Ballot 0 is the proposer's. */
  promised: number;
  /** The ballot in which it accepted `value`. The original EPaxos has one variable for both ballots, which is unsafe. */
  acceptedAt: number;
  /** Undefined in the phase `initial`. */
  value: InstanceValue | undefined;
  /** What the proposer sent, if this replica has seen it. */
  initial: InstanceValue | undefined;
}

export interface Instance extends InstanceId, Vote {
  /** The ballot that this replica leads. */
  round: PreAcceptRound | AcceptRound | RecoveryRound | undefined;
  /** Undefined until the first tick of a round. */
  timer: RoundTimer | undefined;
  /** The largest support that a recovery of this instance has announced with `waiting`. */
  waitingSupport: number;
  /** A record on disk has the command, so later records only refer to it. */
  isCommandSaved: boolean;
  isExecuted: boolean;
  /** The instances whose execution is tried again when this one is committed, and when it is executed. */
  waiters: Instance[] | undefined;
  successors: Instance[] | undefined;
  /** At the proposer: the request that waits for it. */
  caller: OpenRequest | undefined;
}

export interface Instances {
  readonly rows: readonly Map<number, Instance>[];
  /** By row: the instances up to here are executed, and are no longer in `rows`. */
  readonly dropped: number[];
  /** By row: all instances up to here are executed. */
  readonly executed: number[];
  /** By row: all instances up to here are committed. */
  readonly committed: number[];
  /** By row: the last instance that is known to exist. */
  readonly highest: number[];
}

export const zeros = (length: number): number[] => new Array<number>(length).fill(0);

export const createInstances = (rows: number): Instances => ({
  rows: Array.from({ length: rows }, () => new Map()),
  dropped: zeros(rows),
  executed: zeros(rows),
  committed: zeros(rows),
  highest: zeros(rows),
});

/** Creates the instance if it is new. Undefined if it has been dropped. */
export function instanceAt({ rows, dropped, highest }: Instances, row: number, index: number): Instance | undefined {
  if (index <= dropped[row]) return undefined;
  const known = rows[row].get(index);
  if (known !== undefined) return known;
  const instance: Instance = {
    row,
    index,
    phase: 'initial',
    promised: 0,
    acceptedAt: 0,
    value: undefined,
    initial: undefined,
    round: undefined,
    timer: undefined,
    waitingSupport: 0,
    isCommandSaved: false,
    isExecuted: false,
    waiters: undefined,
    successors: undefined,
    caller: undefined,
  };
  rows[row].set(index, instance);
  if (index > highest[row]) highest[row] = index;
  return instance;
}

/** Moves `committed` and `executed` of a row as far as its instances allow. */
export function advance({ rows, committed, executed }: Instances, row: number): void {
  while (rows[row].get(committed[row] + 1)?.phase === 'committed') committed[row]++;
  while (executed[row] < committed[row] && rows[row].get(executed[row] + 1)?.isExecuted) executed[row]++;
}

/** The instances after `from`, row by row. */
export function instancesAfter({ rows }: Instances, from: Vector): Instance[] {
  return rows.flatMap((row) => [...row.values()].filter((instance) => !covers(from, instance)));
}

export function dropUpTo({ rows, dropped }: Instances, row: number, last: number): void {
  if (last <= dropped[row]) return;
  dropped[row] = last;
  for (const index of rows[row].keys()) if (index <= last) rows[row].delete(index);
}

export const idOf = ({ row, index }: InstanceId): InstanceId => ({ row, index });

export const covers = (vector: Vector, { row, index }: InstanceId): boolean => vector[row] >= index;

/** Whether `a` has an instance that `b` lacks. */
export function exceeds(a: Vector, b: Vector): boolean {
  for (let row = 0; row < a.length; row++) if (a[row] > b[row]) return true;
  return false;
}

/** Adds `other` to `vector`, except in the row `skipped`. */
export function include(vector: number[], other: Vector, skipped = -1): void {
  for (let row = 0; row < vector.length; row++)
    if (row !== skipped && other[row] > vector[row]) vector[row] = other[row];
}

export const isWrite = ({ op }: KeyValueCommand): boolean => op !== 'read';

export const conflict = (a: KeyValueCommand, b: KeyValueCommand): boolean =>
  a.key === b.key && (isWrite(a) || isWrite(b));
