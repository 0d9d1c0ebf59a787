/**
 * The tables of records: the rows behind the metrics of a run. Times are in seconds from the end of the warm-up. A row lacks a value
 * that does not apply to it. `docs/records.md` documents the format.
 */

/** It rises when a column is removed or changes its meaning. New columns come last, and keep the number. */
export const RECORDS_FORMAT = 1;

/** A request of a client, with all of its attempts. */
export interface RequestRow {
  readonly start: number;
  /** Until the client had its outcome. Absent if it had none when the run was given up. */
  readonly seconds: number | undefined;
  readonly client: string;
  /** As in `latency.<client>.<operation>`. */
  readonly operation: string;
  /** `failed`: without effect. `unknown`: no answer came, so it may have had one. */
  readonly outcome: 'ok' | 'failed' | 'unknown';
  /** Why it was not answered, such as `timeout`. */
  readonly reason: string | undefined;
  /** The machine whose reply ended the request. */
  readonly server: string | undefined;
  /** Including retries and hedges. Absent if the client library does not report them. */
  readonly attempts: number | undefined;
  /** At a pool: the CPU time that the request needs, at nominal speed. */
  readonly work: number | undefined;
  readonly key: string;
  readonly user: number;
  /** The zone of the client. */
  readonly zone: string;
  readonly probe: boolean;
}

/** A job of a batch cluster. */
export interface JobRow {
  readonly start: number;
  /** From its submission to its end. Absent for an unfinished job. */
  readonly seconds: number | undefined;
  readonly service: string;
  readonly class: string;
  readonly outcome: 'finished' | 'failed' | 'unfinished';
  /** Until its first task started. Absent if none did. */
  readonly wait: number | undefined;
  /** That of its longest task, at nominal speed. */
  readonly runtime: number;
  readonly tasks: number;
  readonly user: string;
  /** It has ended after its deadline. */
  readonly late: boolean | undefined;
}

export interface FailoverRow {
  readonly start: number;
  readonly seconds: number;
  readonly service: string;
  readonly cause: string;
  readonly splitVotes: number;
  /** No leader worked at the end of the run, so `seconds` is a lower bound. */
  readonly censored: boolean;
}

/** A decision of an autoscaler or an operator. */
export interface ScalingRow {
  readonly time: number;
  readonly service: string;
  /** Numbers of servers. */
  readonly from: number;
  readonly to: number;
  /** The cores that each server requests, if the decision changes them. */
  readonly cores: number | undefined;
  readonly reason: string;
}

/** A value that an algorithm or a plug-in has recorded for one of its metrics. */
export interface ValueRow {
  readonly time: number;
  /** The service or client. */
  readonly owner: string;
  readonly metric: string;
  readonly value: number;
}

export interface RecordRows {
  readonly requests: RequestRow;
  readonly jobs: JobRow;
  readonly failovers: FailoverRow;
  readonly scaling: ScalingRow;
  readonly values: ValueRow;
}

export type TableName = keyof RecordRows;

/** A table without a taker costs nothing. Rows come in the order in which they are complete, with their keys in the order of the columns. */
export type RowTakers = { readonly [Table in TableName]?: (row: RecordRows[Table]) => void };

export const TABLE_NAMES: readonly TableName[] = ['requests', 'jobs', 'failovers', 'scaling', 'values'];
