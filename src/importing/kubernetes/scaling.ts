/** HorizontalPodAutoscalers (autoscaling/v1, v2 and its betas) and PodDisruptionBudgets. */

import { IMPORT_LIMITS } from '../import-error.ts';
import type { InputField } from '../input-field.ts';
import type { ImportedAutoscaler } from '../system.ts';
import { amount, cores } from './pod-template.ts';
import type { Resource } from './resources.ts';

function targetOf(metric: InputField): Record<string, string> | undefined {
  const resource = metric.at(metric.at('containerResource').exists ? 'containerResource' : 'resource');
  if (resource.at('name').text() !== 'cpu') return undefined;
  const percent = resource.at('target.averageUtilization').whole() ?? resource.at('targetAverageUtilization').whole();
  const used = cores(resource.at('target.averageValue')) ?? cores(resource.at('targetAverageValue'));
  return percent ? { cpu: `${percent}%` } : used ? { cores: String(used) } : undefined;
}

function behaviourOf(direction: 'up' | 'down', rules: InputField): Record<string, string> {
  const window = rules.at('stabilizationWindowSeconds').whole(3600);
  const select = rules
    .at('selectPolicy')
    .read('Max, Min or Disabled', (text) => ['max', 'min', 'disabled'].find((each) => each === text.toLowerCase()));
  const policies = rules
    .at('policies')
    .items()
    .flatMap((policy) => {
      const [value, seconds] = [policy.at('value').whole(), policy.at('periodSeconds').whole(1800)];
      return value && seconds ? [`${value}${policy.at('type').text() === 'Percent' ? '%' : ''} per ${seconds}s`] : [];
    });
  return {
    ...(window !== undefined && { [`${direction}Window`]: `${window}s` }),
    ...(policies.length > 0 && { [`${direction}Policies`]: `'${policies.join(', ')}'` }),
    ...(select !== undefined && { [`${direction}Select`]: select }),
  };
}

export function readAutoscaler({ root, title }: Resource, ignored: string[]): ImportedAutoscaler {
  const spec = root.at('spec');
  const min = spec.at('minReplicas').whole(IMPORT_LIMITS.replicas) || 1;
  const max = spec.at('maxReplicas').whole(IMPORT_LIMITS.replicas);
  if (max === undefined || max < min) throw spec.at('maxReplicas').error('must be a number of at least minReplicas');
  const targets = spec.at('metrics').items().map(targetOf);
  if (targets.includes(undefined)) ignored.push(`${title}: metrics other than CPU`);
  if (targets.length === 0) targets.push({ cpu: `${spec.at('targetCPUUtilizationPercentage').whole() || 80}%` });
  const behaviour = [
    behaviourOf('up', spec.at('behavior.scaleUp')),
    behaviourOf('down', spec.at('behavior.scaleDown')),
  ];
  return { min, max, options: Object.assign({}, ...targets, ...behaviour) };
}

/** How many of `replicas` may be down at a time. Kubernetes rounds both percentages up. */
export function readDisruptionBudget({ root }: Resource, replicas: number): number {
  const pods = (text: string | undefined): number | undefined =>
    text?.endsWith('%') ? Math.ceil((Number.parseInt(text, 10) * replicas) / 100) : text ? Number(text) : undefined;
  const [unavailable, available] = ['maxUnavailable', 'minAvailable'].map((key) =>
    pods(amount(root.at(`spec.${key}`))),
  );
  return Math.max(0, Math.min(replicas, unavailable ?? replicas - (available ?? 0)));
}
