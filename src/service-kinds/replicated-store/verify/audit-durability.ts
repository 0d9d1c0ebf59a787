/**
 * Checks the promises of one incarnation of a replica on restarted copies: when it makes a new promise, and when a rewrite of its disk
 * becomes durable. It takes completed syncs at their word, so faults that lose data do not concern it.
 */
import type { DurabilityAudit, DurablePromise } from '../../../algorithms/durability.ts';
import type { Environment, Message, Process, ProcessId } from '../../../algorithms/environment.ts';
import { ignore, inertEnvironment } from '../../../algorithms/inert-environment.ts';
import { overrideEnvironment } from '../../../algorithms/override-environment.ts';
import { BenchDisk } from '../../../search/transcript/bench-disk.ts';

type Breach = Pick<DurablePromise<unknown>, 'about'> & { readonly detail: string };

type Audited = Process & { readonly state: unknown };

/** A restart costs as much as the disk holds, so the audit of an incarnation ends when so many records have been on it. */
const RECORDS_MAX = 200;
/** Earlier promises are checked again whenever the disk has grown by this factor. */
const RECHECK_GROWTH = 1.25;

/** Stands for both the state machine of a protocol and the clients of a scheme. */
const NO_OUTPUT = {
  apply: ignore,
  snapshot: () => ({ data: undefined, bytes: 0 }),
  restore: ignore,
  readReady: ignore,
  readFailed: ignore,
  leaderChanged: ignore,
  leadershipLost: ignore,
  answer: ignore,
};
const NO_OBSERVERS = { log: undefined, why: undefined, instances: undefined, skipped: undefined, audit: undefined };

/** Protocols cache their recovery by the identity of records, and a copy must not share that cache. */
const detached = (record: unknown): unknown => (record?.constructor === Object ? { ...record } : record);

class IncarnationAudit {
  private readonly disk = new BenchDisk();
  private readonly promises = new Map<string, DurablePromise<unknown>>();
  private readonly host: Environment;
  private readonly createCopy: (environment: Environment) => Audited;
  private readonly report: (breach: Breach) => void;
  private copy: { readonly records: readonly unknown[]; readonly state: unknown } | undefined;
  /** The audit is over when this is no longer positive. */
  private recordsLeft = RECORDS_MAX;
  private recheckedAt = 0;

  constructor(host: Environment, createCopy: (environment: Environment) => Audited, report: (breach: Breach) => void) {
    this.host = host;
    this.createCopy = createCopy;
    this.report = report;
  }

  environment(promiseOf: (sent: Message, to: ProcessId) => DurablePromise<unknown> | undefined): Environment {
    const { host, disk } = this;
    return overrideEnvironment(host, {
      send: (to, message, bytes) => {
        host.send(to, message, bytes);
        const promise = this.recordsLeft > 0 ? promiseOf(message, to) : undefined;
        if (promise === undefined || this.promises.has(promise.what)) return;
        this.promises.set(promise.what, promise);
        this.check(promise);
      },
      storage: {
        append: (record, bytes) => {
          if (--this.recordsLeft > 0) disk.append(detached(record));
          host.storage.append(record, bytes);
        },
        rewrite: (records, bytes, compaction) => {
          if (--this.recordsLeft > 0) disk.rewrite(records.map(detached));
          host.storage.rewrite(records, bytes, compaction);
        },
        sync: (token) => {
          if (this.recordsLeft > 0) disk.sync(token, undefined, 0);
          host.storage.sync(token);
        },
      },
    });
  }

  /** Replaces three handlers in place, because hosts use further members of a replica. */
  attach(replica: Audited): void {
    const { disk } = this;
    const { start, synced, storageFailed } = replica;
    replica.start = (recovered) => {
      this.recordsLeft -= recovered.integrity === 'corrupt' ? RECORDS_MAX : recovered.records.length;
      if (this.recordsLeft > 0) disk.records = recovered.records.map(detached);
      start.call(replica, recovered);
    };
    replica.synced = (token) => {
      const [first] = disk.records;
      disk.complete();
      synced.call(replica, token);
      if (this.recordsLeft > 0 && first !== undefined && first !== disk.records[0]) this.check();
    };
    replica.storageFailed = (token, error) => {
      this.recordsLeft = 0;
      storageFailed.call(replica, token, error);
    };
  }

  private check(added?: DurablePromise<unknown>): void {
    const problem = this.findProblem(added);
    if (problem === undefined) return;
    this.recordsLeft = 0;
    this.report(problem);
  }

  private findProblem(added: DurablePromise<unknown> | undefined): Breach | undefined {
    const { records, unsynced } = this.disk;
    const checksAll = added === undefined || records.length >= RECHECK_GROWTH * this.recheckedAt;
    if (checksAll) this.recheckedAt = records.length;
    const open = checksAll ? this.promises.values() : [added];
    if (this.copy?.records !== records) {
      const halt = (reason: string): never => {
        throw new Error(reason);
      };
      try {
        const copy = this.createCopy({ ...inertEnvironment(this.host.self, (this.host.incarnation ?? 0) + 1), halt });
        copy.start({ records, integrity: unsynced > 0 ? 'torn' : 'clean' });
        this.copy = { records, state: copy.state };
      } catch (error) {
        return { detail: `could not restart after a power failure now: ${error}` };
      }
    }
    for (const { what, about, isKept } of open)
      if (!isKept(this.copy.state))
        return { detail: `has promised ${what}, but would restart without that after a power failure now`, about };
    return undefined;
  }
}

/** `report` gets the first broken promise of each incarnation, as a sentence without its subject. */
export const auditDurability =
  (report: (breach: Breach) => void): DurabilityAudit =>
  (create, promiseOf) =>
  (environment, output, config) => {
    type Own = typeof environment;
    const unobserved = { ...config, ...NO_OBSERVERS };
    const audit = new IncarnationAudit(
      environment,
      (inert) => create(inert as Own, NO_OUTPUT as typeof output, unobserved),
      report,
    );
    const watched = audit.environment((sent, to) => promiseOf(sent as never, replica.state as never, to));
    const replica = create(watched as Own, output, config);
    audit.attach(replica);
    return replica;
  };
