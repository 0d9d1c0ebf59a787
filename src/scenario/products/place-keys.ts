/** Adds the keys of a product to the tree of a service. A key that the scenario has written stays as it is. */
import { createReporter } from '../problems/reporter.ts';
import { type Span, sourceText } from '../problems/source-text.ts';
import { readYaml } from '../yaml/read-yaml.ts';
import { childPath, entryOf, type ScalarNode, type TreeNode } from '../yaml/tree.ts';

/** The node at a path such as `healthChecks.every`. */
export const nodeAt = (node: TreeNode | undefined, path: string): TreeNode | undefined =>
  path.split('.').reduce((above, key) => (above?.type === 'map' ? entryOf(above, key)?.value : undefined), node);

/** `node` as if it had been written at `at`, so that problems with it are reported at the setting behind it. */
function relocated(node: TreeNode, at: Span): TreeNode {
  const place = { source: at.source, start: at.start, end: at.end };
  const moved = { ...node, ...place, ...(node.key === undefined ? {} : { key: { ...node.key, ...place } }) };
  if (moved.type === 'list') return { ...moved, items: moved.items.map((item) => relocated(item, at)) };
  if (moved.type === 'scalar') return moved;
  const entries = moved.entries.map(({ key, value }) => ({ key: { ...key, ...place }, value: relocated(value, at) }));
  return { ...moved, entries };
}

/** `node` with the YAML `value` at `segments`. Undefined if that path, or a value above it, is written already. */
export function withKey(node: TreeNode, segments: readonly string[], value: string, at: Span): TreeNode | undefined {
  const [segment, ...rest] = segments;
  // The bare name of an algorithm is short for a mapping from that name to its options.
  const isBareName = node.type === 'scalar' && node.text === segment && rest.length > 0;
  if (node.type !== 'map' && !isBareName) return undefined;
  const entries = node.type === 'map' ? node.entries : [];
  const index = entries.findIndex(({ key }) => key.text === segment);
  if (index >= 0) {
    const placed = rest.length === 0 ? undefined : withKey(entries[index].value, rest, value, at);
    return placed && { ...node, type: 'map', entries: entries.with(index, { ...entries[index], value: placed }) };
  }
  const path = childPath(node.path, segment);
  const key: ScalarNode = {
    source: at.source,
    start: at.start,
    end: at.end,
    type: 'scalar',
    text: segment,
    plain: true,
    path,
  };
  const text = rest.reduceRight((inner, name) => `{${JSON.stringify(name)}: ${inner}}`, value);
  const reporter = createReporter();
  const read = readYaml(sourceText('product', text), reporter, path, key);
  if (read === undefined || reporter.problems.length > 0) throw new Error(`the value of ${path} is not YAML`);
  return { ...node, type: 'map', entries: [...entries, { key, value: relocated(read, at) }] };
}
