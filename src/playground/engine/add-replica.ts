/** One machine more in the text of a scenario, with a replica that stands by: nothing changes for the others until it is called in. */
import { isMap, isScalar, type ParsedNode, parseDocument } from 'yaml';
import { addPair, replaceValue } from './add-to-text.ts';

/**
 * Returns undefined if it is unclear where the machine belongs. `machine` is its name, which follows from the number of
 * machines.
 */
export function addSpare(text: string, store: string, machine: string): string | undefined {
  const document = parseDocument(text);
  const services: unknown = document.get('services', true);
  // With other services in the file, they would also run on the new machine.
  if (!isMap(services) || services.items.length !== 1) return undefined;
  const count = lastCount(document.get('topology', true) as ParsedNode | undefined);
  const grown = count && replaceValue(text, count.range, String(count.value + 1));
  if (!grown) return undefined;
  const path = ['services', store, 'spares'];
  const spares: unknown = parseDocument(grown).getIn(path, true);
  if (spares === undefined) return addPair(grown, path.slice(0, -1), `spares: ${machine}`);
  return isScalar(spares) && spares.range
    ? replaceValue(grown, spares.range, `${String(spares.value)} and ${machine}`)
    : undefined;
}

interface Count {
  readonly value: number;
  readonly range: readonly [number, number, number];
}

/** How many machines stand in the last place of a topology: one more there has the next number. */
function lastCount(node: ParsedNode | null | undefined): Count | undefined {
  if (!isMap(node)) return undefined;
  for (const level of ['regions', 'zones', 'racks']) {
    const places: unknown = node.get(level, true);
    if (isMap(places)) return lastCount(places.items[places.items.length - 1]?.value as ParsedNode | null);
  }
  const nodes: unknown = node.get('nodes', true);
  return isScalar(nodes) && typeof nodes.value === 'number' && nodes.range
    ? { value: nodes.value, range: nodes.range }
    : undefined;
}
