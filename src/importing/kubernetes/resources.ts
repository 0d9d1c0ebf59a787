/** Kubernetes objects, and the label selectors that connect them. */

import { printable } from '../import-error.ts';
import type { InputField } from '../input-field.ts';

export interface Resource {
  readonly kind: string;
  readonly name: string;
  readonly namespace: string;
  /** `Deployment shop/web`, for comments and messages. */
  readonly title: string;
  readonly root: InputField;
}

export const isResource = (document: InputField): boolean =>
  document.at('kind').exists && document.at('apiVersion').exists;

/** The object itself, or the items of a list such as `kubectl get -o yaml` prints. The API leaves out their kind. */
export function resourcesOf(document: InputField, itemKind = '', depth = 0): Resource[] {
  const kind = document.at('kind').text() ?? itemKind;
  if (kind.endsWith('List') && document.at('items').exists && depth < 2) {
    return document
      .at('items')
      .items()
      .flatMap((item) => resourcesOf(item, kind.slice(0, -4), depth + 1));
  }
  const name = document.at('metadata.name').text() ?? document.at('metadata.generateName').text() ?? 'unnamed';
  const namespace = document.at('metadata.namespace').text() || 'default';
  const title = printable(`${kind} ${namespace === 'default' ? '' : `${namespace}/`}${name}`);
  return [{ kind, name, namespace, title, root: document.named(title) }];
}

/** The labels of a workload's pods. */
export const labelsOf = ({ root }: Resource): ReadonlyMap<string, string | undefined> =>
  new Map(
    root
      .at('spec.template.metadata.labels')
      .entries()
      .map(([key, value]) => [key, value.text()]),
  );

export function hasLabels(workload: Resource, wanted: InputField): boolean {
  const labels = labelsOf(workload);
  return wanted.entries().every(([key, value]) => labels.get(key) === value.text());
}

/** A missing selector matches no pod, and an empty one matches all. */
export function matchesSelector(workload: Resource, selector: InputField): boolean {
  const labels = labelsOf(workload);
  const holds = (expression: InputField): boolean => {
    const [key, operator] = [expression.at('key').text() ?? '', expression.at('operator').text()];
    if (operator === 'Exists' || operator === 'DoesNotExist') return labels.has(key) === (operator === 'Exists');
    return (
      expression
        .at('values')
        .texts()
        .some((value) => value === labels.get(key)) ===
      (operator === 'In')
    );
  };
  return (
    selector.exists &&
    hasLabels(workload, selector.at('matchLabels')) &&
    selector.at('matchExpressions').items().every(holds)
  );
}
