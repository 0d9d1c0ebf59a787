/**
 * The claims of a batch cluster (see `Claim`): submits them to the scheduler, starts them on the executors that it chooses, and
 * stops them. It keeps its own account of free resources, so that a faulty scheduler cannot go unnoticed.
 */

import type { Environment, Message } from '../../algorithms/environment.ts';
import type { WaitingTask } from '../../algorithms/scheduling/scheduler.ts';
import { blame } from '../../core/blame.ts';
import { type Micros, SECOND } from '../../core/time.ts';
import { type BatchJob, type BatchTask, type Claim, isRunning } from './batch-job.ts';
import type { ManagerParts } from './batch-manager.ts';
import { BATCH_MESSAGE_BYTES, type BatchMessage, type TaskAttempt, type TaskStopReason } from './batch-messages.ts';

/** A start message that is younger than this may still be in flight. */
const RESEND_AFTER = 10 * SECOND;

export class ClaimTable {
  /** By machine: the incarnation of its executor; undefined while the executor is lost. */
  readonly incarnations: (number | undefined)[];

  private readonly environment: Environment<Message, unknown>;
  private readonly parts: ManagerParts;
  /** By machine: free cores and memory. */
  private readonly free: number[][];
  private readonly claims = new Map<number, Claim>();
  /** By claim: the attempt that was sent to the executor, if it may have to be sent again. */
  private readonly sent = new Map<number, TaskAttempt>();
  private nextClaim = 0;
  private nextGang = 0;

  constructor(environment: Environment<Message, unknown>, parts: ManagerParts) {
    this.environment = environment;
    this.parts = parts;
    this.incarnations = parts.executors.map(() => undefined);
    this.free = parts.machines.map((amounts) => [...amounts]);
  }

  get(id: number): Claim | undefined {
    return this.claims.get(id);
  }

  isEmpty(machine: number): boolean {
    return [...this.claims.values()].every((claim) => claim.machine !== machine);
  }

  /** The claims that run on a machine, and the rest of their gangs. */
  affectedBy(machine: number): readonly Claim[] {
    const all = [...this.claims.values()];
    const gangs = new Set(all.flatMap((claim) => (claim.machine === machine && claim.gang >= 0 ? [claim.gang] : [])));
    return all.filter((claim) => claim.machine === machine || gangs.has(claim.gang));
  }

  /** Submits the tasks to the scheduler, as a gang if their job is one. */
  enqueue(job: BatchJob, tasks: readonly BatchTask[]): void {
    if (tasks.length === 0) return;
    const { scheduler } = this.parts;
    const gang = job.of.gang ? this.nextGang++ : -1;
    const waiting = tasks.map((task) => this.add(task, false, gang, -1));
    if (job.of.gang) scheduler.submit(waiting);
    else for (const each of waiting) scheduler.submit([each]);
  }

  /** Submits a speculative copy of a task that is running on the machine `avoid`. */
  enqueueCopy(task: BatchTask, avoid: number): void {
    this.parts.scheduler.submit([this.add(task, true, -1, avoid)]);
  }

  /** Throws a RangeError if the machine is lost or too full. */
  start(claim: Claim, machine: number): void {
    const { algorithm, hasControlPlane } = this.parts;
    const { id, task, copy } = claim;
    const life = this.incarnations[machine];
    if (life === undefined)
      throw blame(
        algorithm,
        new RangeError(`the scheduler ${algorithm} starts a task on machine ${machine}, which is not there`),
      );
    if (!this.allocate(claim, machine, 1))
      throw blame(
        algorithm,
        new RangeError(`the scheduler ${algorithm} starts more on machine ${machine} than fits there`),
      );
    claim.machine = machine;
    claim.startedAt = this.environment.now();
    const { of } = task.job;
    const work = Math.round(of.runtimes[task.index] * of.stretch(task.index, task.attempts++));
    const attempt = { id, job: task.job.id, task: task.index, copy, cores: of.cores, memory: of.memory, work };
    if (hasControlPlane) this.sent.set(id, attempt);
    this.send(machine, { kind: 'batch/start', life, attempt });
  }

  /** The claim has run to its end. Returns its runtime. */
  complete(claim: Claim): Micros {
    const runtime = this.environment.now() - claim.startedAt;
    this.remove(claim);
    this.parts.scheduler.ended(claim.id, runtime);
    return runtime;
  }

  /** Stops a claim that the scheduler has preempted. */
  preempt(claim: Claim): void {
    this.remove(claim);
    this.send(claim.machine, { kind: 'batch/stop', attempt: claim.id, reason: 'preempted' });
  }

  /** Withdraws a waiting claim or stops a running one, and tells the scheduler. */
  cancel(claim: Claim, reason: TaskStopReason): void {
    const { id, machine } = claim;
    this.remove(claim);
    if (!isRunning(claim)) {
      this.parts.scheduler.withdraw(id);
      return;
    }
    this.parts.scheduler.ended(id, undefined);
    if (this.incarnations[machine] !== undefined) this.send(machine, { kind: 'batch/stop', attempt: id, reason });
  }

  /** An executor has reported its attempts. Starts again those that it lacks, and stops those that it should not have. */
  reconcile(machine: number, life: number, attempts: readonly number[]): void {
    const has = new Set(attempts);
    for (const { id, machine: on, startedAt } of this.claims.values()) {
      const attempt = this.sent.get(id);
      if (on !== machine || has.has(id) || attempt === undefined) continue;
      if (this.environment.now() - startedAt > RESEND_AFTER) this.send(machine, { kind: 'batch/start', life, attempt });
    }
    for (const id of attempts) {
      if (!this.claims.has(id)) this.send(machine, { kind: 'batch/stop', attempt: id, reason: 'superseded' });
    }
  }

  send(machine: number, message: BatchMessage): void {
    this.environment.send(this.parts.executors[machine], message, BATCH_MESSAGE_BYTES);
  }

  private add(task: BatchTask, copy: boolean, gang: number, avoid: number): WaitingTask {
    const { job } = task;
    const { cores, memory, priority } = job.of;
    const claim: Claim = { id: this.nextClaim++, task, copy, gang, machine: -1, startedAt: 0 };
    this.claims.set(claim.id, claim);
    task.claims.push(claim);
    return {
      id: claim.id,
      job: job.id,
      user: job.user,
      jobClass: job.jobClass,
      priority,
      demand: [cores, memory],
      // A copy queues from now, so it does not overtake tasks that have waited longer.
      submittedAt: copy ? this.environment.now() : job.submittedAt,
      runtime: job.of.runtimes[task.index],
      gang,
      avoid,
    };
  }

  private remove(claim: Claim): void {
    this.claims.delete(claim.id);
    this.sent.delete(claim.id);
    if (isRunning(claim)) this.allocate(claim, claim.machine, -1);
    claim.task.claims.splice(claim.task.claims.indexOf(claim), 1);
  }

  /** Takes a task's resources from a machine (1) or returns them (−1). False if the machine is now overcommitted. */
  private allocate({ task }: Claim, machine: number, sign: 1 | -1): boolean {
    const amounts = this.free[machine];
    const { cores, memory } = task.job.of;
    amounts[0] -= sign * cores;
    amounts[1] -= sign * memory;
    return amounts[0] >= 0 && amounts[1] >= 0;
  }
}
