/** Kubernetes objects to a system. Deployments and StatefulSets are its workloads. */
import { getOrCreate } from '../../core/get-or-create.ts';
import { checkWorkloadCount, IMPORT_LIMITS, printable } from '../import-error.ts';
import { unrenderedTemplate } from '../read-documents.ts';
import type { ImportedSystem, Workload } from '../system.ts';
import { readPodTemplate } from './pod-template.ts';
import { matchesSelector, type Resource } from './resources.ts';
import { readAutoscaler, readDisruptionBudget } from './scaling.ts';
import { linkWorkloads, ROUTE_KINDS } from './service-graph.ts';

const WORKLOAD_KINDS = ['Deployment', 'StatefulSet'];
const READ_KINDS = [
  ...WORKLOAD_KINDS,
  ...ROUTE_KINDS,
  'Service',
  'ConfigMap',
  'HorizontalPodAutoscaler',
  'PodDisruptionBudget',
];
const NAMES_LISTED = 5;

/** One line for each kind. Not even the names of Secrets are listed. */
function unreadKinds(resources: readonly Resource[]): string[] {
  const names = new Map<string, string[]>();
  for (const { kind, name } of resources) {
    if (!READ_KINDS.includes(kind))
      getOrCreate(names, printable(kind) || 'no kind', () => []).push(printable(name, 40));
  }
  return [...names].map(([kind, all]) => {
    const listed = `${all.slice(0, NAMES_LISTED).join(', ')}${all.length > NAMES_LISTED ? ', …' : ''}`;
    return `${kind} (${all.length}): ${kind.includes('Secret') ? 'never read' : listed}`;
  });
}

/** As with `kubectl apply`, the last definition of an object counts. A patch without an image is not merged. */
function withoutRepeats(resources: readonly Resource[], ignored: string[]): Resource[] {
  const last = new Map<string, Resource>();
  for (const resource of resources) {
    const { kind, namespace, name, title, root } = resource;
    const id = JSON.stringify([kind, namespace, name]);
    const hasImage = root
      .at('spec.template.spec.containers')
      .items()
      .some((each) => each.at('image').exists);
    if (WORKLOAD_KINDS.includes(kind) && !hasImage) {
      ignored.push(
        `${title}: a definition without a container image. If it is a patch, import the output of kubectl kustomize`,
      );
    } else {
      if (last.has(id) && READ_KINDS.includes(kind)) ignored.push(`${title}: an earlier definition`);
      last.set(id, resource);
    }
  }
  return [...last.values()];
}

export function readKubernetes(all: readonly Resource[], source: string): ImportedSystem {
  if (all.some(({ name, namespace, root }) => `${name}${namespace}${root.at('spec.replicas').text()}`.includes('{{'))) {
    throw unrenderedTemplate(source);
  }
  const ignored = unreadKinds(all);
  const resources = withoutRepeats(all, ignored);
  const found = resources.filter(({ kind }) => WORKLOAD_KINDS.includes(kind));
  checkWorkloadCount(found.length);
  const links = linkWorkloads(found, resources, ignored);
  const unused = new Set(resources.filter(({ kind }) => /^(HorizontalPodAutoscaler|PodDisruptionBudget)$/.test(kind)));
  const controllers = [...unused];
  const workloads = found.map((workload, i): Workload => {
    const { kind, name, namespace, root } = workload;
    const near = controllers.filter((each) => each.namespace === namespace);
    const scaler = near.find(
      (each) =>
        each.root.at('spec.scaleTargetRef.name').text() === name &&
        each.root.at('spec.scaleTargetRef.kind').text() === kind,
    );
    const budget = near.find(
      (each) => each.kind === 'PodDisruptionBudget' && matchesSelector(workload, each.root.at('spec.selector')),
    );
    for (const used of [scaler, budget]) if (used !== undefined) unused.delete(used);
    const autoscaler = scaler && readAutoscaler(scaler, ignored);
    const replicas = root.at('spec.replicas').whole(IMPORT_LIMITS.replicas);
    return {
      ...{ kind, name, namespace, replicas, autoscaler },
      ...readPodTemplate(workload, ignored),
      ...links[i],
      disruptionBudget: budget && readDisruptionBudget(budget, autoscaler?.min ?? replicas ?? 1),
    };
  });
  for (const { title } of unused) ignored.push(`${title}: it applies to no workload of the input`);
  return { platform: 'kubernetes', workloads, ignored, warnings: [], gaps: [] };
}
