/** The contract between a trial and three members of a real store. */
import type { RealProgram } from '../experiment.ts';
import type { Sandbox } from '../processes.ts';
import type { Driver } from './driver.ts';

export const MEMBERS = 3;

export interface RealStore {
  /** The arguments of the product's driver. */
  readonly addresses: readonly string[];
  /** The leader, as the target of the fault. The writer is not told. */
  locate(): Promise<number | undefined>;
  /** The ids of the writes that this member holds. */
  written(member: number): Promise<number[]>;
  /** `machine`: all processes of the member, and not only its database server. */
  signal(member: number, signal: NodeJS.Signals, scope: 'server' | 'machine'): void;
  /** Delays the member's traffic with everything but the writer. Infinity cuts it, and 0 heals it. */
  impairPeers(member: number, ms: number): void;
  /** The same for all its traffic. */
  impairAll?(member: number, ms: number): void;
  /** Makes each sync of the member's disk hang for this long, from now until that time has passed. */
  stallDisk?(member: number, ms: number): Promise<unknown>;
  /** Closes the replication links of the member, and refuses new ones. Monitors and the writer still reach it. */
  unlinkReplicas?(member: number): Promise<unknown>;
  /** Asks the product to move the leadership away from this member. */
  switchOver(member: number): Promise<unknown>;
}

export interface RealProduct {
  readonly program: RealProgram;
  readonly driver: Driver;
  /** Resolves when all members replicate. `configuration` is the text of the product's file. */
  start(sandbox: Sandbox, configuration: string): Promise<RealStore>;
}
