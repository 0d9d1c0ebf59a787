/**
 * Counts the messages of the measured period that miss a queue's objective, and gives each a cause. The first rule that applies decides:
 *
 * 1. A lost message has the cause `data loss`.
 * 2. A dead letter, or a message that spent half of its time after a failed delivery, has the cause of its first failure.
 * 3. A message that spent half of its time in its last delivery was too slow in its consumer.
 * 4. An outage that covers half of its time is the cause.
 * 5. The message has waited behind a backlog, and has the cause that has added most to it. An outage thus explains the messages that
 *    arrive while its backlog drains.
 */

import { getOrCreate } from '../../../core/get-or-create.ts';
import { type Micros, SECOND, toSeconds } from '../../../core/time.ts';
import type { CallFailure, Symptom } from '../../../engine/kernel/observations/call-failure.ts';
import { type Attribution, attributionKey, NO_SOURCE } from '../../../engine/measure/causes/attribution.ts';
import { attributionOf } from '../../../engine/measure/causes/watch-causes.ts';
import type { HarmSeries } from '../../../engine/measure/harm-log.ts';
import { isMeasured } from '../../../engine/measure/measured-requests.ts';
import type { ObserveContext } from '../../../engine/service-runtime/service-kind.ts';
import type { Queue } from '../install-queue.ts';
import { type ExtrapolatedMessages, type Fate, type MessageWatcher, measuredPart } from '../message-ledger.ts';
import type { QueueObstacle } from '../obstacle.ts';
import type { QueueServiceSpec } from '../queue.ts';
import { mergeMisses, type RunQueue } from './queue-metrics.ts';

type Objective = NonNullable<QueueServiceSpec['objective']>;

/** The causes of consumers that work as fast as they can. */
const BUSY: ReadonlySet<string> = new Set(['all slots busy', 'overload', 'busy partition']);
/** The symptoms of too few consumers. */
const SHORTAGES: ReadonlySet<Symptom> = new Set(['slots', 'no-instance']);
/** Rule 4 looks at this many outages. */
const OUTAGES_KEPT = 8;

export class ObjectiveLog implements MessageWatcher {
  private readonly queue: Queue;
  private readonly objective: Objective;
  private readonly context: ObserveContext;
  private readonly interval: Micros;
  private readonly series: HarmSeries | undefined;
  private messages = 0;
  private readonly misses = new Map<Attribution, number>();
  /** One object for each attribution, by its key. */
  private readonly known = new Map<string, Attribution>();
  /** By message. */
  private readonly firstFailures = new Map<number, { readonly cause: Attribution; readonly time: Micros }>();
  private readonly outages: { readonly cause: Attribution; readonly since: Micros; until: Micros }[] = [];
  /** How many messages of the backlog each cause has added, and the cause with the most. */
  private readonly parts = new Map<Attribution, number>();
  private main: Attribution | undefined = undefined;
  private lastCause: Attribution | undefined = undefined;
  /** At the previous sample. */
  private backlog = 0;
  private lookedAt: Micros;

  constructor(queue: Queue, objective: Objective, context: ObserveContext) {
    this.queue = queue;
    this.objective = objective;
    this.context = context;
    this.interval = Math.min(SECOND, Math.floor(objective.within / 4));
    this.lookedAt = context.period.start;
    this.series = context.harms?.of(`queues.${queue.spec.name}.missed`);
  }

  failed(id: number, obstacle: QueueObstacle): void {
    getOrCreate(this.firstFailures, id, () => ({ cause: this.causeOf(obstacle), time: this.queue.simulatedClock.now }));
  }

  closed(id: number, sentAt: Micros, fate: Fate, inConsumer: Micros): void {
    const { now } = this.queue.simulatedClock;
    if (now < this.context.period.end) this.judge(id, sentAt, fate, inConsumer);
    this.firstFailures.delete(id);
  }

  /** Misses in extrapolated time have the cause of a simulated miss: the last one without a fault, or else the first. */
  extrapolated(messages: ExtrapolatedMessages): void {
    const { now } = this.queue.simulatedClock;
    const { from, counts } = measuredPart(messages, this.context.period.start, now);
    const { enqueued, late, dead, expired } = counts;
    const { within } = this.objective;
    this.messages += enqueued;
    this.series?.judgeOver(from + within, now + within, enqueued);
    const missed = Math.min(enqueued, late + dead + expired);
    if (missed === 0) return;
    const cause = this.lastCause ?? this.causeOf(this.queue.obstacle());
    this.miss(cause, missed);
    this.series?.addOver(from + within, now + within, missed, cause);
  }

  ticked(): void {
    const { now } = this.queue.simulatedClock;
    if (now >= this.lookedAt + this.interval && now < this.context.period.end) this.sample(now);
  }

  /** At the end, the open messages that are too old have missed the objective. The younger ones are not counted. */
  end(): void {
    const { now } = this.queue.simulatedClock;
    this.sample(now);
    for (const [id, sentAt] of this.queue.ledger.open)
      if (now - sentAt > this.objective.within) this.judge(id, sentAt, undefined, 0);
  }

  finish(): NonNullable<RunQueue['objective']> {
    const misses = mergeMisses([...this.misses].map(([cause, count]) => ({ ...cause, count })));
    const { share, within } = this.objective;
    return { share, withinSeconds: toSeconds(within), messages: this.messages, misses };
  }

  private judge(id: number, sentAt: Micros, fate: Fate | undefined, inConsumer: Micros): void {
    if (!isMeasured(this.context.period, sentAt)) return;
    this.messages++;
    const deadline = sentAt + this.objective.within;
    this.series?.judge(deadline);
    if (fate === 'processed' && this.queue.simulatedClock.now - sentAt <= this.objective.within) return;
    const cause = this.explain(id, sentAt, fate, inConsumer);
    if (this.lastCause === undefined || cause.sourceKind === NO_SOURCE.sourceKind) this.lastCause = cause;
    this.miss(cause, 1);
    this.series?.add(deadline, 1, cause);
  }

  private miss(cause: Attribution, count: number): void {
    this.misses.set(cause, (this.misses.get(cause) ?? 0) + count);
  }

  private explain(id: number, sentAt: Micros, fate: Fate | undefined, inConsumer: Micros): Attribution {
    const { now } = this.queue.simulatedClock;
    const half = (now - sentAt) / 2;
    if (fate === 'lost') return this.causeOf({ cause: 'data loss', failure: this.queue.evidence(sentAt) });
    const failure = this.firstFailures.get(id);
    if (failure !== undefined && (fate === 'dead' || now - failure.time >= half)) return failure.cause;
    const outage = this.outages.find(({ since, until }) => until - Math.max(since, sentAt) >= half);
    if (outage === undefined && inConsumer >= half)
      return this.intern({ service: this.queue.pools[0].name, cause: 'slow response', ...NO_SOURCE });
    return outage?.cause ?? failure?.cause ?? this.main ?? this.causeOf(this.queue.obstacle());
  }

  private sample(now: Micros): void {
    const { outages, parts, lookedAt } = this;
    const { open } = this.queue.ledger;
    const growth = open.size - this.backlog;
    this.backlog = open.size;
    this.lookedAt = now;
    if (growth < 0) this.shrink(-growth);
    const [oldest = now] = open.values();
    if (growth <= 0 && oldest > lookedAt - this.interval) return;
    const cause = this.causeOf(this.queue.obstacle());
    if (growth > 0) {
      parts.set(cause, (parts.get(cause) ?? 0) + growth);
      this.main = [...parts].reduce((most, part) => (part[1] > most[1] ? part : most))[0];
    }
    if (BUSY.has(cause.cause)) return;
    const last = outages.at(-1);
    if (last?.cause === cause && last.until === lookedAt) last.until = now;
    else if (outages.push({ cause, since: lookedAt, until: now }) > OUTAGES_KEPT) outages.shift();
  }

  /** What busy consumers have added goes first, so that the noise of a slow drain does not dilute the cause of the backlog. */
  private shrink(messages: number): void {
    const { parts } = this;
    let left = messages;
    for (const [cause, count] of parts) {
      const taken = BUSY.has(cause.cause) ? Math.min(count, left) : 0;
      parts.set(cause, count - taken);
      left -= taken;
    }
    for (const [cause, count] of parts) {
      const rest = left === 0 ? count : (count * this.backlog) / (this.backlog + left);
      if (rest > 0) parts.set(cause, rest);
      else parts.delete(cause);
    }
  }

  private causeOf({ failure, cause }: QueueObstacle): Attribution {
    const { name: service } = this.queue.spec;
    const found = failure ? this.attribute(failure) : { service, cause: 'unknown', ...NO_SOURCE };
    // A busy partition is only what is left if nothing else slows its consumer.
    const isOwn = cause !== undefined && (cause !== 'busy partition' || BUSY.has(found.cause));
    return this.intern(isOwn ? { ...found, service, cause } : found);
  }

  /** Pools that consume one queue share its load. If no fault explains why one lacks capacity, a fault of another one may. */
  private attribute(failure: CallFailure): Attribution {
    const { pools } = this.queue;
    const own = attributionOf(this.context.attribute(failure));
    const isShared = SHORTAGES.has(failure.symptom) && (BUSY.has(own.cause) || failure.symptom === 'no-instance');
    if (!isShared || own.sourceKind !== NO_SOURCE.sourceKind) return own;
    const { symptom, caller, since, until } = failure;
    for (const { name: service } of pools) {
      if (service === failure.service) continue;
      const other = attributionOf(this.context.attribute({ service, symptom, caller, since, until }));
      if (other.sourceKind !== NO_SOURCE.sourceKind) return other;
    }
    return own;
  }

  private intern(attribution: Attribution): Attribution {
    return getOrCreate(this.known, attributionKey(attribution), () => attribution);
  }
}
