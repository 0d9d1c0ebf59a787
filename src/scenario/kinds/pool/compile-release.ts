/** Releases with every default filled in. Whoever says `batch` or `pause` wants servers restarted where they are. */

import { shareOf } from '../../../core/maths/share-of.ts';
import type { Micros } from '../../../core/time.ts';
import type { ReleaseSpec } from '../../../services/pool/releases/release.ts';
import { compileAlerts } from '../../compile/compile-alerts.ts';
import { quantity } from '../../decode/quantity.ts';
import { decodeDefault } from '../../decode/record.ts';
import type { Decoded } from '../../decode/shape.ts';
import { DEFAULTS } from '../../defaults.ts';
import type { Reporter } from '../../problems/reporter.ts';
import { poolMessages } from './messages.ts';
import type { releaseShape } from './release-shape.ts';

/** Kubernetes: maxUnavailable, maxSurge. */
const USUAL_SHARE = 0.25;
const duration = quantity('duration');
export const usualTimes = {
  minReady: decodeDefault(duration, DEFAULTS.minReady.text),
  progressDeadline: decodeDefault(duration, DEFAULTS.progressDeadline.text),
} as const;
export const ROLLING: Extract<ReleaseSpec, { strategy: unknown }>['strategy'] = {
  kind: 'rolling',
  surge: { share: USUAL_SHARE },
  unavailable: { share: USUAL_SHARE },
};
/** Callers have heard of it by then. */
export const preStopFor = (discovery: Micros): Micros => 2 * discovery;

export interface ReleasedPool {
  readonly name: string;
  readonly initial: number;
  readonly discovery: Micros;
}

export const compileRelease = (
  draft: Decoded<typeof releaseShape>,
  { name, initial, discovery }: ReleasedPool,
  reporter: Reporter,
): ReleaseSpec => {
  const { at, strategy, batch, pause, minReady, progressDeadline, preStop, analysis, bad } = draft;
  const defect = bad === undefined ? {} : { bad };
  if (batch !== undefined || pause !== undefined) {
    for (const guided of [strategy, minReady, progressDeadline, preStop, analysis]) {
      if (guided !== undefined) reporter.report(guided.node.key ?? guided.node, poolMessages.batchesAndMore());
    }
    const amount = batch?.value ?? { share: USUAL_SHARE };
    // Rounded down, as Kubernetes does, but never to none.
    const servers = 'share' in amount ? Math.max(1, Math.floor(shareOf(amount.share, initial))) : amount.value;
    return { at: at.value, batch: servers, pause: pause?.value ?? 0, ...defect };
  }
  const watched = analysis && compileAlerts(analysis.value, undefined, [name], reporter);
  return {
    at: at.value,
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
