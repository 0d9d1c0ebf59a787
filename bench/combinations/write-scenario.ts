/** Writes a generated system as a scenario file. */
import { Document, isMap, isSeq, visit } from 'yaml';
import type { ScenarioSource } from '../../src/scenario/files/scenario-source.ts';
import type { Mapping } from './generate/draw.ts';
import type { Experiment } from './generate/experiments.ts';
import type { Machines } from './generate/machines.ts';

/**
 * With `reversed`, the file describes the same system in the opposite order: failure domains, the nodes in them, services, clients
 * and jobs. Every node then has another name.
 */
export function writeScenario({ conditions, seed, system }: Experiment, reversed = false): ScenarioSource {
  const inOrder = <T>(items: readonly T[]): T[] => (reversed ? items.toReversed() : [...items]);
  const { topology, names } = layOut(system.machines, inOrder);
  const { duration, warmup, clients, jobs, topology: hardware, ...others } = system.file;
  const reorder = (mapping: unknown): Mapping | undefined =>
    mapping === undefined ? undefined : Object.fromEntries(inOrder(Object.entries(mapping as Mapping)));
  const file = {
    name: conditions,
    duration,
    warmup,
    runs: 1,
    seed,
    topology: { ...topology, ...(hardware as Mapping) },
    services: reorder(Object.fromEntries(system.services.map(({ name, entry }) => [name, entry]))),
    clients: reorder(clients),
    jobs: reorder(jobs),
    ...others,
  };
  const named = JSON.stringify(file).replace(/<\d+\.\d+>/g, (node) => names.get(node) as string);
  const readFile = (name: string) => ({ ok: true, text: system.recordings[name] }) as const;
  return { name: 'generated.yaml', text: toYaml(JSON.parse(named)), sha256: '', readFile };
}

function layOut(
  { domains, counts, hasOwnNodes }: Machines,
  inOrder: <T>(items: readonly T[]) => T[],
): { topology: Mapping; names: Map<string, string> } {
  const regions: Record<string, { zones: Record<string, { nodes?: number; racks?: Mapping }> }> = {};
  const names = new Map<string, string>();
  for (const [domain, { region, zone, rack }] of inOrder([...domains.entries()])) {
    const nodes = counts[domain];
    if (nodes === 0 && !hasOwnNodes) continue;
    regions[region] ??= { zones: {} };
    const { zones } = regions[region];
    zones[zone] =
      rack === undefined ? { nodes: nodes || undefined } : { racks: { ...zones[zone]?.racks, [rack]: { nodes } } };
    for (const index of inOrder([...new Array(nodes).keys()])) names.set(`<${domain}.${index}>`, `n${names.size + 1}`);
  }
  return { topology: { regions }, names };
}

/** One line for each service, client and fault. */
function toYaml(file: Mapping): string {
  const document = new Document(file);
  visit(document, {
    Collection(_, node, path) {
      node.flow = path.filter((parent) => isMap(parent) || isSeq(parent)).length >= 2;
    },
  });
  return document.toString({ lineWidth: 0, flowCollectionPadding: false });
}
