/** What one run shows of the limiting defaults: how often each acted, and its answer. */

import { createHistogram } from '../../core/statistics/histogram.ts';
import { sum } from '../../engine/measure/aggregate-runs.ts';
import { NO_SOURCE } from '../../engine/measure/causes/attribution.ts';
import type { RunAnswer } from '../../engine/measure/defaults-result.ts';
import type { LimitCounts } from '../../engine/measure/limit-counts.ts';
import type { RunResult } from '../../engine/measure/result.ts';
import { serviceKinds } from '../../engine/service-runtime/registry.ts';
import { attackCount } from './attack-defaults.ts';
import { callerDefaults } from './caller-defaults.ts';
import type { KindWithDefaults, LimitingDefault } from './limiting-default.ts';
import { optionDefaults } from './option-defaults.ts';

/** Plain data. */
export interface DefaultsEvidence {
  readonly answer: RunAnswer & { readonly requests: number };
  /** By `idOf` of the default. */
  readonly counts: LimitCounts;
  /** See `LimitingDefault.mildAlternative`. */
  readonly needsMildAlternative: boolean;
  /** The share of the time that was not fast-forwarded. Counters see only that. */
  readonly simulatedShare: number;
}

export function limitingDefaults(): LimitingDefault[] {
  const ofKinds = [...serviceKinds.values()].flatMap((kind) => (kind as KindWithDefaults).limitingDefaults ?? []);
  return [...callerDefaults, attackCount, ...new Set(ofKinds), ...optionDefaults()];
}

export const idOf = ({ name, counter }: LimitingDefault): string => `${name}: ${counter}`;

/** It covers the requests of the availability by request: those of probes only if there is no other client. */
export function answerOfRun({ availability: { counts }, latency, system }: RunResult): DefaultsEvidence['answer'] {
  const users = system?.clients.filter(({ probe }) => !probe) ?? [];
  const histograms = Object.entries(latency).flatMap(([operation, histogram]) =>
    users.length === 0 || users.some(({ name }) => operation.startsWith(`${name}.`)) ? histogram : [],
  );
  const all = createHistogram();
  for (const histogram of histograms) all.merge(histogram);
  return {
    requests: counts.attempted,
    lost: counts.failed + counts.unknown,
    ...(all.count > 0 && { meanLatency: all.mean, medianLatency: all.quantile(0.5) }),
  };
}

export function defaultsEvidenceOf(run: RunResult): DefaultsEvidence {
  const counts = limitingDefaults().flatMap((declared) => {
    const all = declared.counts?.(run) ?? run.limitCounts?.[declared.counter] ?? {};
    const acted = Object.entries(all).filter(([, count]) => count > 0);
    return acted.length === 0 ? [] : [[idOf(declared), Object.fromEntries(acted)] as const];
  });
  const ofOutages = (run.lostRequests ?? []).filter(({ sourceKind }) => sourceKind !== NO_SOURCE.sourceKind);
  const answer = answerOfRun(run);
  return {
    answer,
    counts: Object.fromEntries(counts),
    needsMildAlternative: run.fastForward !== undefined || 2 * sum(ofOutages.map(({ count }) => count)) > answer.lost,
    simulatedShare: 1 - (run.fastForward?.extrapolatedSeconds ?? 0) / run.virtualSeconds,
  };
}
