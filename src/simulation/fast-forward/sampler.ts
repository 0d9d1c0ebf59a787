/** Cuts simulated time into windows, tests whether the system is steady, and adds the steady windows to the samples. */

import { type Micros, SECOND, toSeconds } from '../../core/time.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { ChangeWatch } from './change-watch.ts';
import type { ClientLoad } from './client-load.ts';
import type { ClientCounter } from './client-tally.ts';
import type { ClientTraffic } from './client-traffic.ts';
import { COLLAPSED, CollapseTest } from './collapse-test.ts';
import { reasons } from './messages.ts';
import type { Participants } from './participants.ts';
import type { PressedService, SampledWindow } from './sample.ts';
import type { SampleStore } from './sample-store.ts';

/** From this utilization on, a steady state can tip over by itself. */
export const NEAR_SATURATION = 0.9;
/** A window has about this many requests. */
const WINDOW = { requests: 500, shortest: SECOND, longest: 60 * SECOND };
/** A steady system has a saturated window now and then, but not this many in a row. */
const SATURATED_WINDOWS = 5;

export interface SamplerParts {
  readonly kernel: Kernel;
  readonly participants: Participants;
  readonly counter: ClientCounter;
  readonly changes: ChangeWatch;
  readonly offered: ClientLoad;
  readonly store: SampleStore;
  readonly traffic: ClientTraffic;
}

interface OpenWindow {
  readonly start: Micros;
  readonly end: Micros;
  readonly regime: string;
  readonly backlogs: readonly number[];
  readonly counts: ReturnType<ChangeWatch['counts']>;
}

/** `open`: the window goes on. `steady`: a window has ended, and the system is steady, or in a stable collapse. Otherwise why it is not. */
export type WindowVerdict = 'open' | 'steady' | 'collapsed' | { readonly reason: string };

export class WindowSampler {
  /** The requests of all steady windows, and the failed ones among them. */
  requests = 0;
  failures = 0;
  private readonly parts: SamplerParts;
  private window: OpenWindow | undefined;
  private warmAt: Micros = Number.NEGATIVE_INFINITY;
  /**
   * The end of the last window that counted. The test is not repeated for the windows that follow it directly, since rejecting bursts
   * would leave the tail out of the sample.
   */
  private steadyUntil: Micros = Number.NEGATIVE_INFINITY;
  private saturatedInARow = 0;
  private readonly collapse = new CollapseTest();

  constructor(parts: SamplerParts) {
    this.parts = parts;
  }

  /** Requests are simulated again from now on. Queues have filled after `lead`. */
  restart(lead: Micros, isStillCollapsed: boolean): void {
    this.warmAt = this.parts.kernel.now + lead;
    if (isStillCollapsed) this.collapse.continueAt(this.warmAt);
  }

  /** Simulates until the window ends, and at most until `until`. */
  simulate(until: Micros): WindowVerdict {
    const { kernel, changes } = this.parts;
    const from = Math.max(changes.steadyFrom, this.warmAt);
    if (this.window === undefined && kernel.now < from) {
      const isDisturbed = kernel.now < changes.steadyFrom;
      kernel.run(Math.min(from, until));
      return isDisturbed ? { reason: reasons.disturbance } : 'open';
    }
    changes.closeTrial();
    const window = this.window ?? this.begin();
    kernel.run(Math.min(window.end, until));
    this.window = kernel.now < window.end ? window : undefined;
    return this.window === undefined ? this.end(window) : 'open';
  }

  private regimeAt(time: Micros): string {
    return this.parts.participants.regime() + this.parts.offered.mixAt(time);
  }

  private begin(): OpenWindow {
    const { kernel, participants, counter, changes, offered } = this.parts;
    const start = kernel.now;
    const regime = this.regimeAt(start);
    counter.beginWindow();
    for (const { meter } of participants.meters) meter.beginWindow();
    const wanted = (Math.max(WINDOW.requests, participants.sampleSize() / 4) * SECOND) / offered.at(start);
    const length = Math.ceil(Math.max(WINDOW.shortest, Math.min(WINDOW.longest, wanted)));
    const end = Math.min(start + length, Math.max(start + WINDOW.shortest, offered.levelEnd(start)));
    return { start, end, regime, backlogs: participants.backlogs(), counts: changes.counts() };
  }

  private end(open: OpenWindow): WindowVerdict {
    const { participants, counter, changes, offered, store } = this.parts;
    const { start, end, regime } = open;
    if (changes.steadyFrom > start || this.regimeAt(start) !== regime) return { reason: reasons.disturbance };
    const needed = participants.needsRequests();
    if (needed !== undefined) return { reason: needed };
    const window: SampledWindow = {
      seconds: toSeconds(end - start),
      rate: offered.at((start + end) / 2),
      clients: counter.endWindow(),
      tallies: participants.meters.map(({ meter }) => meter.endWindow()),
    };
    const bottleneck = participants.bottleneck(window);
    const saturated = isSaturated(bottleneck) && { reason: reasons.saturated(bottleneck.service, bottleneck.resource) };
    if (
      saturated &&
      this.collapse.passes(
        window,
        open,
        participants.backlogs().reduce((sum, each) => sum + each, 0),
      )
    ) {
      this.accept(regime + COLLAPSED, window);
      return participants.isSettled() && changes.mayFreeze() ? 'collapsed' : saturated;
    }
    this.saturatedInARow = saturated ? this.saturatedInARow + 1 : 0;
    const known = store.nearest(regime, window.rate)?.bottleneck.peak ?? 1;
    const isTested =
      start !== this.steadyUntil || known >= NEAR_SATURATION || this.saturatedInARow >= SATURATED_WINDOWS;
    const unsteady = isTested && (saturated || this.changingBacklog(open));
    if (unsteady) return unsteady;
    this.steadyUntil = end;
    this.accept(regime, window);
    changes.steadySince(open.counts);
    return saturated || 'steady';
  }

  private accept(regime: string, window: SampledWindow): void {
    const sample = this.parts.store.add(regime, window);
    sample.bottleneck = this.parts.participants.bottleneck(sample);
    this.requests += window.clients.requests;
    this.failures += window.clients.failures;
    this.parts.traffic.compareProbes(window.clients);
  }

  /** The difference of two counts that vary by chance has a standard deviation of about the root of their sum. */
  private changingBacklog({ backlogs: before }: OpenWindow): WindowVerdict | false {
    const { participants } = this.parts;
    const service = participants
      .backlogs()
      .findIndex((now, i) => Math.abs(now - before[i]) > 3 + 3 * Math.sqrt(now + before[i]));
    return service >= 0 && { reason: reasons.backlog(participants.names[service]) };
  }
}

/** One window is too short to tell the utilization of one node, unless requests queue as well. */
const isSaturated = ({ mean, peak, waiting }: PressedService): boolean =>
  mean >= 0.97 || (peak >= 0.97 && waiting > 0.5) || (peak >= 0.5 && waiting > 0.95);
