/** Takes nodes away for good: as many as the system tolerates, or one more. */
import type { Draw, Mapping } from '../draw.ts';
import { drawMachines } from '../machines.ts';
import type { System } from '../system.ts';
import type { Fate, Part } from './part.ts';
import { addParts } from './systems.ts';

const FIRST_FAULT_SECONDS = 5;
const LAST_FAULT_SECONDS = 25;
/** The slowest detection is the minute after which a silent stream breaks. */
export const SETTLED_SECONDS = 100;

/** The ways of taking a node away. */
export const REMOVALS: Readonly<Record<string, (nodes: string) => Mapping>> = {
  crash: (nodes) => ({ crash: nodes }),
  kill: (nodes) => ({ kill: nodes }),
  stop: (nodes) => ({ stop: nodes }),
  pause: (nodes) => ({ pause: nodes }),
  'torn-write': (nodes) => ({ 'torn-write': nodes }),
  wipe: (nodes) => ({ wipe: nodes }),
  isolate: (nodes) => ({ isolate: nodes }),
  partition: (nodes) => ({ partition: nodes }),
  'link-loss': (nodes) => ({ 'link-loss': nodes, share: '100%' }),
  mute: (nodes) => ({ 'one-way-partition': nodes }),
  deafen: (nodes) => ({ 'one-way-partition': ['rest', nodes] }),
  'isolate-from-servers': (nodes) => ({ isolate: nodes, clients: false }),
  'disk-full': (nodes) => ({ 'disk-full': nodes }),
};

/** Callers meet these differently: as silence, as a refused connection, and as a connection that is accepted and never answered. */
const USUAL = ['crash', 'stop', 'pause'];

/** A node may still be of use under these, so a system need not be down. */
const PARTIAL = ['mute', 'deafen', 'isolate-from-servers', 'disk-full'];

function fateOf(parts: readonly Part[], away: readonly string[]): Fate {
  const fates = parts.map(({ fate }) => fate(new Set(away))).filter((fate) => fate !== 'serves');
  return (
    fates.find((fate) => fate === 'down') ?? fates.find((fate) => typeof fate !== 'string') ?? fates[0] ?? 'serves'
  );
}

export function shuffled<T>(draw: Draw, items: Iterable<T>): T[] {
  const left = [...items];
  return [...items].map(() => left.splice(draw.integer(0, left.length - 1), 1)[0]);
}

/** Takes each of the nodes in turn, unless the system would no longer serve. */
export function mostTolerated(parts: readonly Part[], nodes: readonly string[]): string[] {
  const most: string[] = [];
  for (const node of nodes) if (fateOf(parts, [...most, node]) === 'serves') most.push(node);
  return most;
}

export function drawSystemWithout(draw: Draw, isTolerated: boolean): System {
  const system: System = { machines: drawMachines(draw), services: [], file: {}, recordings: {} };
  const parts = addParts(draw, system);
  const nodes = shuffled(draw, new Set(parts.flatMap((part) => part.nodes)));
  const most = mostTolerated(parts, nodes);
  const fewer = most.slice(0, draw.chance(0.7) ? undefined : draw.integer(1, Math.max(1, most.length)));
  const away = isTolerated ? fewer : [...most, draw.pick(nodes.filter((node) => !most.includes(node)))];

  const excluded = [...parts.flatMap(({ excludes = [] }) => excludes), ...(isTolerated ? [] : PARTIAL)];
  const removals = Object.keys(REMOVALS).filter((name) => !excluded.includes(name));
  const common = draw.maybe(0.7, () =>
    draw.pick(draw.chance(0.4) ? removals.filter((name) => USUAL.includes(name)) : removals),
  );
  // Between two faults a failover could complete, which the fate of a system beyond its tolerance does not allow for.
  const isStaggered = isTolerated && draw.chance(0.4);
  // Nodes that are deafened as one group still hear each other, so a leader among them does not notice.
  const groups = common === undefined || common === 'deafen' || isStaggered ? away.map((node) => [node]) : [away];
  const faults = groups
    .filter((group) => group.length > 0)
    .map((group) => ({
      ...REMOVALS[common ?? draw.pick(removals)](group.join(' and ')),
      at: draw.seconds(FIRST_FAULT_SECONDS, isStaggered ? LAST_FAULT_SECONDS : FIRST_FAULT_SECONDS),
    }));
  system.file.faults = faults;
  return { ...system, fate: fateOf(parts, away) };
}
