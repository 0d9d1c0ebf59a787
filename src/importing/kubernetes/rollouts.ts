/** Update strategies as the keys of a release. Defaults are those of the Kubernetes API and of Argo Rollouts. */
import type { Notes } from '../deployment.ts';
import type { InputField } from '../input-field.ts';
import type { Keys } from '../system.ts';
import { amount, mainContainer } from './pod-template.ts';
import { durationOf, type Resource } from './resources.ts';

/** For a pause that lasts until an operator promotes the release. */
const PROMOTION_SECONDS = 600;
/** The queries of an AnalysisTemplate cannot be translated. */
const ANALYSIS = '{errors: {expr: errors > 5%, window: 1min}}';

/** The delay of a preStop hook that is `sleep: {seconds: N}`, or a command that only sleeps. */
function preStopSeconds(container: InputField): number | undefined {
  const hook = container.at('lifecycle.preStop');
  const [, slept] =
    /^(?:\S*sh -c )?\S*sleep (\d{1,4})s?$/.exec(hook.at('exec.command').texts().join(' ').slice(0, 100)) ?? [];
  return hook.at('sleep.seconds').whole() ?? (slept === undefined ? undefined : Number(slept));
}

const limitsOf = (strategy: InputField): string =>
  `surge: ${amount(strategy.at('maxSurge')) ?? '25%'}, unavailable: ${amount(strategy.at('maxUnavailable')) ?? '25%'}`;

/** A weight counts if a pause or an analysis follows it. */
function canaryOf(canary: InputField, { title }: Resource, { warnings }: Notes): string {
  const secondsByShare = new Map<number, number>();
  let share = 0;
  for (const step of canary.at('steps').items()) {
    share = step.at('setWeight').whole(100) ?? share;
    const waits = step.entries().some(([key]) => key === 'pause' || key === 'analysis');
    if (!waits || share === 0 || share === 100) continue;
    const duration = durationOf(step.at('pause.duration'));
    if (duration === undefined)
      warnings.push(`${title} has a step without a duration, which is taken to last ${PROMOTION_SECONDS / 60} minutes`);
    const seconds =
      duration === undefined
        ? PROMOTION_SECONDS
        : Math.ceil(Number.parseInt(duration, 10) / (duration.endsWith('ms') ? 1000 : 1));
    if (seconds > 0) secondsByShare.set(share, (secondsByShare.get(share) ?? 0) + seconds);
  }
  const steps = [...secondsByShare]
    .sort(([a], [b]) => a - b)
    .map(([percent, seconds]) => `{share: ${percent}%, for: ${seconds}s}`);
  if (steps.length === 0) return `{rolling: {${limitsOf(canary)}}}`;
  return `{canary: {steps: [${steps.join(', ')}], ${canary.at('trafficRouting').exists ? 'trafficRouting: true' : limitsOf(canary)}}}`;
}

function argoRollout(workload: Resource, notes: Notes): Keys {
  const [canary, blueGreen] = ['canary', 'blueGreen'].map((key) => workload.root.at(`spec.strategy.${key}`));
  const analyses = [
    ...[canary, ...canary.at('steps').items()].map((each) => each.at('analysis')),
    ...['prePromotionAnalysis', 'postPromotionAnalysis'].map((key) => blueGreen.at(key)),
  ];
  const isAnalysed = analyses.some(({ exists }) => exists);
  if (isAnalysed) notes.warnings.push(`the analysis of ${workload.title} is taken to roll back at 5 % errors`);
  const keep = blueGreen.at('scaleDownDelaySeconds').whole() ?? 30;
  return {
    strategy: blueGreen.exists ? `{blue-green: {keep: ${keep}s}}` : canaryOf(canary, workload, notes),
    analysis: isAnalysed ? ANALYSIS : undefined,
  };
}

/** Undefined if its pods are not replaced by themselves. */
export function rolloutOf(workload: Resource, notes: Notes): Keys | undefined {
  const spec = workload.root.at('spec');
  const inSeconds = (seconds: number | undefined) => (seconds ? `${seconds}s` : undefined);
  const waits = {
    progressDeadline: inSeconds(spec.at('progressDeadlineSeconds').whole(2 ** 31)),
    minReady: inSeconds(spec.at('minReadySeconds').whole()),
    preStop: inSeconds(preStopSeconds(mainContainer(workload))),
  };
  if (spec.at('updateStrategy.type').text() === 'OnDelete') return undefined;
  // All old pods stop before any new one starts, so the waits change nothing.
  if (spec.at('strategy.type').text() === 'Recreate') return { batch: '100%' };
  if (workload.kind === 'Rollout') return { ...argoRollout(workload, notes), ...waits };
  const limits = /^(StatefulSet|DaemonSet)$/.test(workload.kind)
    ? `surge: 0, unavailable: ${amount(spec.at('updateStrategy.rollingUpdate.maxUnavailable')) ?? 1}`
    : limitsOf(spec.at('strategy.rollingUpdate'));
  return { strategy: `{rolling: {${limits}}}`, ...waits };
}
