/** Which workloads are reachable from outside, and which others each one names in its configuration. Secrets are not read. */

import { hostsIn, isDomainName, type Setting } from '../host-names.ts';
import type { InputField } from '../input-field.ts';
import type { Workload } from '../system.ts';
import { hasLabels, type Resource } from './resources.ts';

/** Kinds that route outside traffic to Services. */
export const ROUTE_KINDS = ['Ingress', 'HTTPRoute', 'GRPCRoute'];

type Links = Pick<Workload, 'exposure' | 'aliases' | 'calls' | 'hasHiddenConfiguration'>;

/** As `name.namespace`. */
function routedServices({ root, namespace }: Resource): string[] {
  const rules = root.at('spec.rules').items();
  const backends = [
    root.at('spec.defaultBackend'),
    root.at('spec.backend'),
    ...rules.flatMap((rule) =>
      rule
        .at('http.paths')
        .items()
        .map((path) => path.at('backend')),
    ),
    ...rules.flatMap((rule) => rule.at('backendRefs').items()),
  ];
  return backends.flatMap((backend) =>
    ['service.name', 'serviceName', 'name']
      .flatMap((key) => backend.at(key).texts())
      .map((name) => `${name}.${backend.at('namespace').text() ?? namespace}`),
  );
}

function configurationOf({ root, namespace }: Resource, configMaps: ReadonlyMap<string, InputField>) {
  const pod = root.at('spec.template.spec');
  const settings: Setting[] = [];
  let isHidden = false;
  const dataOf = (name: InputField): [string, InputField][] => {
    const data = configMaps.get(`${name.text()}.${namespace}`);
    isHidden ||= data === undefined;
    return data?.entries() ?? [];
  };
  for (const container of [...pod.at('containers').items(), ...pod.at('initContainers').items()]) {
    settings.push(['', ['command', 'args'].flatMap((key) => container.at(key).texts()).join(' ')]);
    for (const variable of container.at('env').items()) {
      const from = variable.at('valueFrom.configMapKeyRef');
      const value = from.exists
        ? dataOf(from.at('name')).find(([key]) => key === from.at('key').text())?.[1]
        : variable.at('value');
      settings.push([variable.at('name').text() ?? '', value?.text() ?? '']);
      isHidden ||= variable.at('valueFrom.secretKeyRef').exists;
    }
    for (const source of container.at('envFrom').items()) {
      for (const [key, value] of dataOf(source.at('configMapRef.name'))) settings.push([key, value.text() ?? '']);
    }
  }
  for (const volume of pod.at('volumes').items()) {
    if (!volume.at('configMap').exists) continue;
    for (const [, file] of dataOf(volume.at('configMap.name'))) settings.push(['', file.text() ?? '']);
  }
  return { settings, isHidden };
}

/** By workload. */
export function linkWorkloads(
  workloads: readonly Resource[],
  resources: readonly Resource[],
  ignored: string[],
): Links[] {
  const ofKind = (...kinds: string[]) => resources.filter(({ kind }) => kinds.includes(kind));
  const idOf = ({ name, namespace }: Resource): string => `${name}.${namespace}`;
  const configMaps = new Map(ofKind('ConfigMap').map((each) => [idOf(each), each.root.at('data')]));
  const routed = new Set(ofKind(...ROUTE_KINDS).flatMap(routedServices));
  const exposures = workloads.map((): Workload['exposure'] => 'none');
  const selected = new Map<string, number[]>();
  for (const service of ofKind('Service')) {
    const selector = service.root.at('spec.selector');
    const behind = workloads.flatMap((workload, i) =>
      workload.namespace === service.namespace && selector.entries().length > 0 && hasLabels(workload, selector)
        ? [i]
        : [],
    );
    if (behind.length === 0) ignored.push(`${service.title}: it selects no workload of the input`);
    const isPublic =
      routed.has(idOf(service)) || /^(LoadBalancer|NodePort)$/.test(service.root.at('spec.type').text() ?? '');
    for (const i of behind) if (exposures[i] !== 'public') exposures[i] = isPublic ? 'public' : 'internal';
    selected.set(idOf(service), behind);
  }
  /** `db`, `db.shop`, `db.shop.svc.cluster.local`, and the same behind the name of a pod. */
  const resolve = (host: string, namespace: string): number[] => {
    const [name, qualified] = [host.replace(/\.svc(\..*)?$/, ''), host.includes('.svc')];
    const ofPod = name.replace(/^[^.]*-\d+\./, '');
    // Manifests without a namespace get theirs when they are applied.
    const ids = [`${ofPod}.${namespace}`, name, ofPod, ...(qualified ? [`${ofPod.split('.')[0]}.default`] : [])];
    return ids.map((id) => selected.get(id)).find((behind) => behind !== undefined) ?? [];
  };
  return workloads.map((workload, i) => {
    const { settings, isHidden } = configurationOf(workload, configMaps);
    const hosts = settings.flatMap(hostsIn);
    const references = new Set(hosts.flatMap((host) => resolve(host, workload.namespace)));
    if (hosts.some((host) => isDomainName(host) && resolve(host, workload.namespace).length === 0)) {
      ignored.push(`${workload.title}: calls to hosts that are not in the input`);
    }
    return {
      exposure: exposures[i],
      aliases: [],
      calls: [...references].map((target) => ({ target, evidence: 'host' })),
      hasHiddenConfiguration: isHidden,
    };
  });
}
