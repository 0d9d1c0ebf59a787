/** Compiles releases and fills in their defaults. `batch` or `pause` implies that servers are restarted in place. */

import { shareOf } from '../../../core/maths/share-of.ts';
import type { Micros } from '../../../core/time.ts';
import { formatShare } from '../../../core/units/format-quantity.ts';
import type { Timing } from '../../../engine/service-runtime/recurrence.ts';
import { compileAlerts } from '../../../scenario/compile/compile-alerts.ts';
import type { ServiceContext } from '../../../scenario/compile/service-context.ts';
import { duration } from '../../../scenario/decode/quantity.ts';
import { decodeDefault } from '../../../scenario/decode/record.ts';
import type { Decoded } from '../../../scenario/decode/shape.ts';
import { DEFAULTS } from '../../../scenario/defaults.ts';
import { compileTiming, REVERT_AFTER } from '../../../scenario/format/timing-fields.ts';
import { say } from '../../../scenario/problems/phrases.ts';
import type { Reporter } from '../../../scenario/problems/reporter.ts';
import { canarySize } from '../releases/canary-size.ts';
import type { DefectSpec, ReleaseSpec } from '../releases/release.ts';
import { poolMessages } from './messages.ts';
import type { PoolDraft } from './pool-shape.ts';
import type { releaseShape } from './release-shape.ts';

/** Kubernetes: maxUnavailable, maxSurge. */
const USUAL_SHARE = 0.25;
export const usualTimes = {
  minReady: decodeDefault(duration, DEFAULTS.minReady.text),
  progressDeadline: decodeDefault(duration, DEFAULTS.progressDeadline.text),
  revertAfter: decodeDefault(duration, REVERT_AFTER.text),
} as const;
export const ROLLING: Extract<ReleaseSpec, { strategy: unknown }>['strategy'] = {
  kind: 'rolling',
  surge: { share: USUAL_SHARE },
  unavailable: { share: USUAL_SHARE },
};
/** By then, callers have learned that the server is leaving. */
export const preStopFor = (discovery: Micros): Micros => 2 * discovery;

/** A recurring release would otherwise leave a bad version in place for a whole period. */
export const revertAfterFor = ({ recurrence }: Timing): Micros =>
  recurrence === undefined ? Number.POSITIVE_INFINITY : usualTimes.revertAfter().value;

type ReleaseDraft = Decoded<typeof releaseShape>;

function compileDefect(
  { chance, takes, revertAfter, ...defect }: NonNullable<ReleaseDraft['bad']>,
  timing: Timing,
): DefectSpec {
  const delay = revertAfter ?? revertAfterFor(timing);
  return {
    ...defect,
    ...(takes === undefined ? {} : { takes }),
    ...(chance === undefined ? {} : { chance }),
    ...(delay === Number.POSITIVE_INFINITY ? {} : { revertAfter: delay }),
  };
}

export interface ReleasedPool {
  readonly name: string;
  readonly initial: number;
  readonly discovery: Micros;
}

export const compileRelease = (
  draft: ReleaseDraft,
  { name, initial, discovery }: ReleasedPool,
  { runPeriod, reporter }: ServiceContext,
): ReleaseSpec => {
  const { strategy, batch, pause, minReady, progressDeadline, preStop, analysis, bad } = draft;
  const timing = compileTiming(draft, runPeriod, reporter);
  const defect = bad === undefined ? {} : { bad: compileDefect(bad, timing) };
  if (batch !== undefined || pause !== undefined) {
    for (const [key, guided] of Object.entries({ strategy, minReady, progressDeadline, preStop, analysis })) {
      if (guided !== undefined) reporter.report(guided.node.key ?? guided.node, poolMessages.batchesAndMore(key));
    }
    const amount = batch?.value ?? { share: USUAL_SHARE };
    // Rounded down, as Kubernetes does, but never to none.
    const servers = 'share' in amount ? Math.max(1, Math.floor(shareOf(amount.share, initial))) : amount.value;
    return { ...timing, batch: servers, pause: pause?.value ?? 0, ...defect };
  }
  const watched = analysis && compileAlerts(analysis.value, undefined, [name], reporter);
  return {
    ...timing,
    strategy: strategy?.value ?? ROLLING,
    minReady: minReady?.value ?? usualTimes.minReady().value,
    progressDeadline: progressDeadline?.value ?? usualTimes.progressDeadline().value,
    preStop: preStop?.value ?? preStopFor(discovery),
    ...(watched === undefined
      ? {}
      : { analysis: { every: watched.evaluationInterval, objective: watched.objective, alerts: watched.alerts } }),
    ...defect,
  };
};

/** A canary that gets more than this multiple of its step's share is worth a warning. */
const INFLATED = 3;

const messages = {
  canaryOff: (share: number, updated: number, servers: number) =>
    say(
      'questionable',
      `a canary step of ${formatShare(share)} is ${updated} of ${servers} servers and gets ${formatShare(updated / servers)} of the requests`,
      { expected: 'more servers, or trafficRouting: true beside steps' },
    ),
  errorsUncounted: () =>
    say(
      'questionable',
      'a bad release answers with HTTP 500, which nginx does not count as a failure by default, so it ejects no server for it',
      { expected: '{nginx: {http500: true}}, as with proxy_next_upstream http_500' },
    ),
};

/** Warns about releases that will not behave as their author probably expects. `servers`: how many the pool has at the start. */
export function checkReleases({ releases, outlierEjection }: PoolDraft, servers: number, reporter: Reporter): void {
  const isBad = releases.some(({ bad }) => bad !== undefined && bad.errors > 0);
  if (isBad && outlierEjection && 'maxFails' in outlierEjection.value && outlierEjection.value.http500 !== true) {
    reporter.warn(outlierEjection.node, messages.errorsUncounted());
  }
  for (const { strategy } of releases) {
    if (strategy?.value.kind !== 'canary' || strategy.value.trafficRouting === true || servers === 0) continue;
    const [{ share }] = strategy.value.steps;
    const { updated, kept } = canarySize(strategy.value, share, servers);
    if (updated === 0 || updated > INFLATED * share * (updated + kept)) {
      reporter.warn(strategy.node, messages.canaryOff(share, updated, updated + kept));
    }
  }
}
