/** Generates trials: a system, a first fault that heals, and a second fault after a rest. The systems are those of `../combinations/`. */
import fc from 'fast-check';
import { blockPlacements } from '../../src/algorithms/block-placement/registry.ts';
import { rangePlacements } from '../../src/algorithms/range-placement/registry.ts';
import { mix32 } from '../../src/core/hash.ts';
import { faultKinds } from '../../src/engine/faults/registry.ts';
import type { ScenarioSource } from '../../src/scenario/files/scenario-source.ts';
import { createDraw, type Draw, drawAlgorithm, type Mapping } from '../combinations/generate/draw.ts';
import { experimentNumber } from '../combinations/generate/experiments.ts';
import { drawInjection, isWithinModel } from '../combinations/generate/faults.ts';
import { type Domain, drawMachines, usedDomains } from '../combinations/generate/machines.ts';
import type { System } from '../combinations/generate/system.ts';
import { addService, needing, type Part } from '../combinations/generate/tolerance/part.ts';
import type { AddSubject } from '../combinations/generate/tolerance/stores.ts';
import { addParts, SUBJECTS } from '../combinations/generate/tolerance/systems.ts';
import { mostTolerated, REMOVALS, shuffled } from '../combinations/generate/tolerance/take-away.ts';
import { writeScenario } from '../combinations/write-scenario.ts';

/** The rest is longer than the minute after which a silent stream breaks. */
export const SECONDS = { first: 2, second: 130, end: 170 };

export interface Trial {
  readonly subject: string;
  readonly seed: number;
  readonly system: System;
  readonly first: Mapping;
  readonly firstSeconds: number;
  /** It lasts until the end. */
  readonly second: Mapping;
}

/** With spare nodes and short timers, a store repairs its data into other failure domains during the first fault. */
const withSpareNodes =
  (keysOf: (draw: Draw) => Mapping): AddSubject =>
  (draw, system) => {
    const { nodes } = addService(draw, system, 'db', draw.integer(9, 13), keysOf(draw));
    return [needing(nodes, nodes.length - 1, { undecided: 'the placement decides' })];
  };

const addSpreadBlocks = withSpareNodes((draw) => ({
  kind: 'file-system',
  blocks: 200,
  blockSize: '1MB',
  ...draw.pick([{ replicas: 2 }, { replicas: 3 }, { code: { data: 4, parity: 2 } }, { code: { data: 6, parity: 3 } }]),
  placement: draw.maybe(0.6, () => drawAlgorithm(draw, blockPlacements)),
  heartbeat: { every: '1s', staleAfter: '4s', deadAfter: '10s' },
  rebalance: draw.maybe(0.2, () => false),
}));

const addSpreadRanges = withSpareNodes((draw) => ({
  kind: 'sharded-store',
  ranges: 6,
  partitioning: 'hash',
  options: { heartbeatInterval: '300ms' },
  placement: draw.maybe(0.6, () => drawAlgorithm(draw, rangePlacements)),
  driver: { interval: '3s', lostAfter: '12s' },
}));

const SPREAD = { 'spread blocks': addSpreadBlocks, 'spread ranges': addSpreadRanges };

const ADDERS: Readonly<Record<string, AddSubject>> = {
  ...Object.fromEntries(Object.entries(SUBJECTS).map(([kind, [add]]) => [kind, add])),
  ...SPREAD,
};

/** Several services with autoscalers, breakers, repair rules, external services and all other features. */
const MIXED = 'mixed';

/** Trials take these in turn. Replicated stores have the most variants. */
export const TURNS = [...Object.keys(ADDERS), MIXED, 'replicated-store', 'replicated-store', 'replicated-store'];

/** Work that kept the speed of the fault would take far longer than the fault lasts. */
const SLOWDOWNS: readonly ((nodes: string) => Mapping)[] = [
  (nodes) => ({ 'slow-disk': nodes, factor: 1_000_000 }),
  (nodes) => ({ 'slow-disk': nodes, stall: '100s' }),
  (nodes) => ({ 'slow-cpu': nodes, factor: 100_000 }),
  (nodes) => ({ bandwidth: nodes, rate: '10B/s' }),
];

const targetOf = ({ zone, rack }: Domain): string => (rack === undefined ? `zone ${zone}` : `rack ${zone}/${rack}`);

const drawTolerated = (draw: Draw, parts: readonly Part[]): string[] =>
  mostTolerated(parts, shuffled(draw, new Set(parts.flatMap(({ nodes }) => nodes))));

/** A failure domain, as many nodes as the system tolerates, or else any one node. */
function drawNodes(draw: Draw, system: System, parts: readonly Part[]): string {
  if (usedDomains(system.machines).length > 1 && draw.chance(0.6))
    return targetOf(draw.pick(usedDomains(system.machines)));
  return drawTolerated(draw, parts).join(' and ') || draw.pick(system.services.flatMap(({ nodes }) => nodes));
}

function drawFirst(draw: Draw, system: System, parts: readonly Part[]): [fault: Mapping, seconds: number] {
  const services = system.services.filter(({ nodes }) => nodes.length > 0);
  if (draw.chance(0.2)) return [draw.pick(SLOWDOWNS)(`nodes of ${draw.pick(services).name}`), 2];
  const seconds = draw.pick([2, 8, 30, 30, 30]);
  if (draw.chance(0.25)) {
    const kinds = [...faultKinds.values()].filter((kind) => isWithinModel(kind) && kind.lasting);
    return [drawInjection(draw, { ...system, services }, draw.pick(kinds)), seconds];
  }
  const [spare] = drawTolerated(draw, parts);
  if (spare !== undefined && draw.chance(0.1)) return [{ wipe: spare }, seconds];
  const removal = draw.chance(0.3) ? 'crash' : draw.pick(Object.keys(REMOVALS).filter((name) => name !== 'wipe'));
  return [REMOVALS[removal](drawNodes(draw, system, parts)), seconds];
}

function drawSecond(draw: Draw, system: System, parts: readonly Part[]): Mapping {
  const removal = REMOVALS[draw.pick(['crash', 'wipe', 'wipe', 'kill', 'pause', 'isolate'])];
  const led = system.services.find(({ kind }) => ['replicated-store', 'queue'].includes(kind));
  return removal(led !== undefined && draw.chance(0.3) ? `leader of ${led.name}` : drawNodes(draw, system, parts));
}

function drawTrial(draw: Draw, subject: string): Trial {
  const seed = draw.integer(1, 1_000_000);
  const system: System =
    subject === MIXED
      ? experimentNumber(seed, 'healthy').system
      : { machines: drawMachines(draw), services: [], file: {}, recordings: {} };
  const parts = subject === MIXED ? [] : addParts(draw, system, ADDERS[subject]);
  const domains = usedDomains(system.machines).map(targetOf);
  // Data that was repaired into the wrong place shows only if one whole domain fails after another.
  if (subject in SPREAD && domains.length > 1 && draw.chance(0.7)) {
    const [one, other] = shuffled(draw, domains);
    const first = REMOVALS[draw.pick(['crash', 'pause', 'partition'])](one);
    return { subject, seed, system, first, firstSeconds: 30, second: { wipe: other } };
  }
  const [first, firstSeconds] = drawFirst(draw, system, parts);
  return { subject, seed, system, first, firstSeconds, second: drawSecond(draw, system, parts) };
}

/** The trial with this number, or the one that replaces it after the parser has refused `redraws` of them. */
export function trialNumber(number: number, redraws = 0): Trial {
  const trials = fc.noBias(fc.gen()).map((generate) => drawTrial(createDraw(generate), TURNS[number % TURNS.length]));
  // The first draws of neighbouring seeds are alike.
  return fc.sample(trials, { seed: mix32(number), numRuns: 1 + redraws })[redraws];
}

/** A fault is left out by moving it past the end, so that the other keeps its random stream. */
export function writeTrial(trial: Trial, without?: 'first' | 'second'): ScenarioSource {
  const { seed, system, first, firstSeconds, second } = trial;
  const at = (fault: 'first' | 'second'): string => (fault === without ? '1d' : `${SECONDS[fault]}s`);
  const file = {
    ...system.file,
    name: 'a healed fault',
    duration: `${SECONDS.end}s`,
    warmup: '15s',
    skipIdle: false,
    verify: undefined,
    faults: [
      { ...first, at: at('first'), for: `${firstSeconds}s` },
      { ...second, at: at('second') },
    ],
  };
  return writeScenario({ conditions: 'faults', seed, system: { ...system, file } });
}
