/** What the pod template and the update strategy of a Deployment or StatefulSet say. Defaults are those of the Kubernetes API. */
import type { InputField } from '../input-field.ts';
import { softwareOf } from '../known-images.ts';
import type { Check, UpdateStrategy, Workload } from '../system.ts';
import type { Resource } from './resources.ts';

const ZONE_LABEL = /\/zone$/;
/** In the name or the image of a container. */
const SIDECAR = /istio|proxyv2|linkerd|sql-proxy|oauth2-proxy|vault-agent|sidecar/;

export const cores = (field: InputField): number | undefined =>
  field.read('a number of cores such as 500m or 2', (text) => {
    const value = /^[\d.]+m$/.test(text) ? Number(text.slice(0, -1)) / 1000 : Number(text || Number.NaN);
    return value >= 0 && value <= 1024 ? value : undefined;
  }) || undefined;

/** A number of pods, or a percentage of them. */
export const amount = (field: InputField): string | undefined =>
  field.read('a number of pods or a percentage', (text) => {
    const [, digits, percent] = /^(\d{1,6})(%?)$/.exec(text) ?? [];
    return digits === undefined ? undefined : percent ? `${Math.min(100, Number(digits))}%` : String(Number(digits));
  });

/** The API reads 0 as "use the default". */
const checkOf = (probe: InputField): Check | undefined =>
  probe.exists
    ? {
        everySeconds: probe.at('periodSeconds').whole() || 10,
        timeoutSeconds: probe.at('timeoutSeconds').whole() || 1,
        failures: probe.at('failureThreshold').whole() || 3,
        successes: probe.at('successThreshold').whole() || 1,
      }
    : undefined;

function placementOf(pod: InputField): Workload['placement'] {
  const isZone = (key: InputField): boolean => ZONE_LABEL.test(key.text() ?? '');
  const isOneZone = (term: InputField): boolean =>
    term
      .at('matchExpressions')
      .items()
      .some(
        (each) =>
          isZone(each.at('key')) && each.at('operator').text() === 'In' && each.at('values').items().length === 1,
      );
  const terms = pod
    .at('affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms')
    .items();
  const isSelected = pod
    .at('nodeSelector')
    .entries()
    .some(([key]) => ZONE_LABEL.test(key));
  if (isSelected || (terms.length === 1 && isOneZone(terms[0]))) return 'pinned';
  const apart = pod.at('affinity.podAntiAffinity');
  const rules = [
    ...pod.at('topologySpreadConstraints').items(),
    ...apart.at('requiredDuringSchedulingIgnoredDuringExecution').items(),
    ...apart
      .at('preferredDuringSchedulingIgnoredDuringExecution')
      .items()
      .map((each) => each.at('podAffinityTerm')),
  ];
  return rules.some((rule) => isZone(rule.at('topologyKey'))) ? 'zones' : undefined;
}

/** The delay of a preStop hook that is `sleep: {seconds: N}`, or a command that only sleeps. */
function preStopSeconds(container: InputField): number | undefined {
  const hook = container.at('lifecycle.preStop');
  const [, slept] =
    /^(?:\S*sh -c )?\S*sleep (\d{1,4})s?$/.exec(hook.at('exec.command').texts().join(' ').slice(0, 100)) ?? [];
  return hook.at('sleep.seconds').whole() ?? (slept === undefined ? undefined : Number(slept));
}

function rolloutOf({ kind, root }: Resource, container: InputField): UpdateStrategy | undefined {
  const spec = root.at('spec');
  const inSeconds = (seconds: number | undefined) => (seconds ? `${seconds}s` : undefined);
  const waits = {
    minReady: inSeconds(spec.at('minReadySeconds').whole()),
    preStop: inSeconds(preStopSeconds(container)),
  };
  if (kind === 'StatefulSet') {
    return spec.at('updateStrategy.type').text() === 'OnDelete' ? undefined : { batch: '1', ...waits };
  }
  if (spec.at('strategy.type').text() === 'Recreate') return { batch: '100%', ...waits };
  const [surge, unavailable] = ['maxSurge', 'maxUnavailable'].map(
    (key) => amount(spec.at(`strategy.rollingUpdate.${key}`)) ?? '25%',
  );
  const progressDeadline = inSeconds(spec.at('progressDeadlineSeconds').whole(2 ** 31));
  return { strategy: `{rolling: {surge: ${surge}, unavailable: ${unavailable}}}`, progressDeadline, ...waits };
}

/** The first container that is no sidecar, tool or proxy in front of another container. */
function mainContainer(containers: readonly InputField[]): InputField {
  const roleOf = (container: InputField) => softwareOf(container.at('image').text())?.role;
  const own = containers.filter(
    (each) => !SIDECAR.test(`${each.at('name').text()} ${each.at('image').text()}`) && roleOf(each) !== 'tool',
  );
  return own.find((each) => roleOf(each) !== 'proxy') ?? own[0] ?? containers[0];
}

type PodFacts = Omit<
  Workload,
  'name' | 'kind' | 'replicas' | 'exposure' | 'aliases' | 'calls' | 'hasHiddenConfiguration'
>;

/** The workload must have a container. Parts that the draft leaves out are added to `ignored`. */
export function readPodTemplate(workload: Resource, ignored: string[]): PodFacts {
  const pod = workload.root.at('spec.template.spec');
  const containers = pod.at('containers').items();
  const main = mainContainer(containers);
  const unused = [
    containers.length > 1 && 'sidecar containers',
    ...['initContainers', 'volumes', 'tolerations', 'priorityClassName', 'affinity.podAffinity'].map(
      (key) => pod.at(key).exists && key,
    ),
    workload.root.at('spec.volumeClaimTemplates').exists && 'volumeClaimTemplates',
    ['requests', 'limits'].some((key) => main.at(`resources.${key}.memory`).exists) && 'memory',
  ].filter(Boolean);
  if (unused.length > 0) ignored.push(`${workload.title}: ${unused.join(', ')}`);
  const cpuLimit = cores(main.at('resources.limits.cpu'));
  const delays = ['readinessProbe', 'startupProbe'].map(
    (probe) => main.at(`${probe}.initialDelaySeconds`).whole() ?? 0,
  );
  return {
    software: softwareOf(main.at('image').text()),
    placement: placementOf(pod),
    cpuRequest: cores(main.at('resources.requests.cpu')) ?? cpuLimit,
    cpuLimit,
    readiness: checkOf(main.at('readinessProbe')),
    liveness: checkOf(main.at('livenessProbe')),
    startSeconds: Math.max(...delays) || undefined,
    drainSeconds: pod.at('terminationGracePeriodSeconds').whole(),
    rollout: rolloutOf(workload, main),
  };
}
