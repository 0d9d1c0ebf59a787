/**
 * Runs one generated scenario and checks the properties that its conditions promise. More than 5 million events, or 300 s of wall time,
 * count as a hang. These cases are not checked:
 *
 * - The imbalance of load (`cv`, `gini`) may differ by 0.01, because it can be exactly 0. `stddev` follows from `cv` and `mean`.
 * - `verify.maxEvents` is low enough to be reached only under `anything`.
 * - The check of bandwidths leaves out writes to logs, and messages that a fault delays, caps or forges. It checks backups, restores and
 *   block repair only by their totals.
 * - Under `saturated`, losses need no cause: the attribution misses some saturated disks and message queues.
 * - A scenario with a recorded load is not printed back, because the printer writes no recordings.
 * - `rewritten` adds no unrelated service if there is a `bridge` fault or a repair rule, because those depend on all nodes. Where it adds
 *   one, it does not compare `cost.perYear`.
 */

import { isDeepStrictEqual } from 'node:util';
import { addedNames } from '../../src/core/add-to-registry.ts';
import { BALANCE_METRICS } from '../../src/engine/measure/overview/balance-result.ts';
import { kindOf, nodesOf } from '../../src/engine/service-runtime/registry.ts';
import type { ScenarioSource } from '../../src/scenario/files/scenario-source.ts';
import { whyNoFastForward } from '../../src/scenario/memory/shortcuts.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { printScenario } from '../../src/scenario/print/print-scenario.ts';
import type { Scenario } from '../../src/scenario/scenario.ts';
import type { Mapping } from './generate/draw.ts';
import { type ConditionsName, type Experiment, withKindsOf } from './generate/experiments.ts';
import { takeNodes } from './generate/machines.ts';
import { removeSources } from './generate/one-source.ts';
import { attributed } from './properties/attribution.ts';
import { withinBandwidth } from './properties/bandwidth.ts';
import { changesAreHarmless, fullyAvailable, noViolation, recovers, releaseIsBlamed } from './properties/behaviour.ts';
import { agreesWithClients } from './properties/client-view.ts';
import { consistent, wellFormed } from './properties/consistency.ts';
import { blamesWhatMatters } from './properties/counterfactual.ts';
import { namesItsDefaults } from './properties/deciding-defaults.ts';
import { type Metrics, sameMetrics } from './properties/equivalence.ts';
import { type Finding, unless } from './properties/finding.ts';
import { goalsAgree } from './properties/goals.ts';
import { lostDataStaysLost } from './properties/lost-data.ts';
import { findsItsCauses, hasSeveralSources } from './properties/measured-causes.ts';
import { conservesMessages, drains } from './properties/messages.ts';
import { hasOneSource } from './properties/one-source.ts';
import { picturesAgree, showsNothingEarly } from './properties/pictures.ts';
import { rowsGiveMetrics } from './properties/records.ts';
import { runEqualsCompare } from './properties/same-values.ts';
import { namesItsSettings } from './properties/setting-causes.ts';
import { advisesSoundWarmup, hasSettled } from './properties/settling.ts';
import { inOtherSpelling } from './properties/spelling.ts';
import { meetsItsFate } from './properties/tolerance.ts';
import { answersWorstHarm } from './properties/worst-harm.ts';
import { type Outcome, simulate } from './simulate.ts';
import { writeScenario } from './write-scenario.ts';

export interface Verdict {
  /** Why the scenario was refused. The command line ends with exit code 2 then. */
  readonly refusal?: string;
  /** The run lacks what its conditions are about, such as a shortcut, so the experiment must be drawn again. */
  readonly isVacuous?: boolean;
  readonly findings: readonly Finding[];
}

type Property = (outcome: Outcome, experiment: Experiment) => Finding[];

/** In addition to `wellFormed`, `consistent`, `attributed`, `withinBandwidth`, `picturesAgree`, `answersWorstHarm`, `goalsAgree`, `advisesSoundWarmup`, `printsBack` and `readsOtherSpellings`, which always hold. */
const PROPERTIES: Readonly<Record<ConditionsName, readonly Property[]>> = {
  healthy: [noViolation, fullyAvailable, drains, hasSettled],
  saturated: [noViolation],
  faults: [noViolation, recovers, drains],
  'planned changes': [noViolation, changesAreHarmless],
  'bad release': [noViolation, releaseIsBlamed],
  'one source': [blamesItsOnlySource],
  'several faults': [blamesItsCauses, drawsNothingEarly],
  'several sources': [findsItsCauses],
  'busy sources': [findsItsCauses],
  settings: [namesItsSettings, namesItsDefaults],
  'lost data': [recoversFromBackups],
  anything: [],
  'several seeds': [({ scenario }, { seed }) => runEqualsCompare(scenario, [seed, seed + 1, seed + 2])],
  records: [({ scenario }, { seed }) => rowsGiveMetrics(scenario, seed)],
  rewritten: [noViolation, ignoresHowItIsWritten],
  skipping: [noViolation, ignoresSkipping],
  'fast-forward': [noViolation],
  'plug-in kind': [noViolation, recovers, drains],
  'within tolerance': [noViolation, meetsItsFate],
  'beyond tolerance': [noViolation, meetsItsFate],
};

const IS_TELLING: Partial<Record<ConditionsName, (outcome: Outcome) => boolean>> = {
  settings: ({ result }) => result.causes !== undefined,
  skipping: ({ run }) => run.skippedSeconds > 0,
  'fast-forward': ({ run }) => (run.fastForward?.extrapolatedSeconds ?? 0) > 0,
};

export const checkExperiment = (experiment: Experiment): Verdict =>
  withKindsOf(experiment.conditions, () => runAndCheck(experiment));

function runAndCheck(experiment: Experiment): Verdict {
  try {
    const parsed = parseScenario(writeScenario(experiment));
    // The share of agreeing causes is taken of scenarios that ran.
    if (!parsed.ok && ['several sources', 'settings'].includes(experiment.conditions))
      return { isVacuous: true, findings: [] };
    if (!parsed.ok) return { refusal: parsed.problems[0].message, findings: [] };
    if (experiment.conditions === 'fast-forward' && whyNoFastForward(parsed.scenario) !== undefined)
      return { isVacuous: true, findings: [] };
    const outcome = simulate(parsed.scenario, experiment.seed);
    if (['several sources', 'busy sources'].includes(experiment.conditions) && !hasSeveralSources(outcome))
      return { isVacuous: true, findings: [] };
    const properties = [
      wellFormed,
      consistent,
      ...(experiment.conditions === 'saturated' ? [] : [attributed]),
      withinBandwidth,
      lostDataStaysLost,
      agreesWithClients,
      conservesMessages,
      picturesAgree,
      answersWorstHarm,
      goalsAgree,
      advisesSoundWarmup,
      printsBack,
      readsOtherSpellings,
      ...PROPERTIES[experiment.conditions],
    ];
    const findings = properties.flatMap((property) => property(outcome, experiment));
    return { findings, isVacuous: findings.length === 0 && IS_TELLING[experiment.conditions]?.(outcome) === false };
  } catch (error) {
    const detail = (error as Error).stack?.split('\n').slice(0, 4).join('\n') ?? String(error);
    return { findings: [{ property: 'no crash and no hang', detail }] };
  }
}

/** A store without backups may stay down, and violates its invariants if it begins again with empty disks. */
function recoversFromBackups(outcome: Outcome): Finding[] {
  const { scenario, data } = outcome;
  const wiped = new Set(data.faults.flatMap(({ fault, nodes }) => (fault === 'wipe' ? nodes : [])));
  const isRestored = (spec: Scenario['services'][number]): boolean =>
    data.wipedAt.has(spec.name) && scenario.backups?.some(({ service }) => service === spec.name) === true;
  const harmed = scenario.services.filter(
    (spec) => kindOf(spec).holdsData && nodesOf(spec).some((node) => wiped.has(node)),
  );
  const heals = scenario.faults.every(({ kind, length }) => kind !== 'wipe' || length !== undefined);
  // Workers and schemes that keep their locks or members in the store do not expect it to go back in time.
  const isReliedOn = (name: string): boolean =>
    scenario.services.some(
      (spec) => ('store' in spec && spec.store === name) || ('configuration' in spec && spec.configuration === name),
    );
  return heals && harmed.every((spec) => isRestored(spec) && !isReliedOn(spec.name))
    ? [...noViolation(outcome), ...recovers(outcome)]
    : [];
}

function parse(source: ScenarioSource): Scenario {
  const parsed = parseScenario(source);
  if (parsed.ok) return parsed.scenario;
  throw new Error(`a rewritten scenario is refused: ${parsed.problems[0].message}`);
}

const differentKeys = (one: Scenario, other: Scenario): string[] =>
  (Object.keys({ ...one, ...other }) as (keyof Scenario)[]).filter((key) => !isDeepStrictEqual(one[key], other[key]));

/** Hunts and the playground print scenarios. The printer writes no recordings, so scenarios with one are left out. */
function printsBack({ scenario }: Outcome, experiment: Experiment): Finding[] {
  if (Object.keys(experiment.system.recordings).length > 0) return [];
  const again = parse({ ...writeScenario(experiment), text: printScenario(scenario) });
  const different = differentKeys(scenario, again);
  return unless(different.length === 0, 'a printed scenario reads back the same', () => different.join(', '));
}

function readsOtherSpellings({ scenario }: Outcome, experiment: Experiment): Finding[] {
  const source = writeScenario(experiment);
  const again = parse({ ...source, text: inOtherSpelling(source.text, (name) => addedNames.has(name)) });
  const different = differentKeys(scenario, again);
  return unless(different.length === 0, 'another spelling means the same', () => different.join(', '));
}

function blamesItsOnlySource(outcome: Outcome, experiment: Experiment): Finding[] {
  return hasOneSource(outcome, () => {
    const system = structuredClone(experiment.system);
    removeSources(system);
    return simulate(parse(writeScenario({ ...experiment, system })), experiment.seed);
  });
}

/** A fault is removed by moving it past the end, so that the others keep their random streams. */
function blamesItsCauses(outcome: Outcome, experiment: Experiment): Finding[] {
  const { system, seed } = experiment;
  const all = (system.file.faults ?? []) as Mapping[];
  return blamesWhatMatters(
    outcome,
    all.map(({ name }) => String(name)),
    (removed) => {
      const faults = all.map((fault) => (removed.includes(String(fault.name)) ? { ...fault, at: '1d' } : fault));
      return simulate(
        parse(writeScenario({ ...experiment, system: { ...system, file: { ...system.file, faults } } })),
        seed,
      );
    },
  );
}

function drawsNothingEarly({ scenario }: Outcome, experiment: Experiment): Finding[] {
  const { system, seed } = experiment;
  const faults = ((system.file.faults ?? []) as Mapping[]).map((fault) => ({ ...fault, at: '1d' }));
  const without = parse(writeScenario({ ...experiment, system: { ...system, file: { ...system.file, faults } } }));
  return showsNothingEarly(simulate(scenario, seed, false), simulate(without, seed, false));
}

const metricsBySeed =
  (first: Outcome) =>
  (seed: number): Metrics =>
    (seed === first.run.seed ? first : simulate(first.scenario, seed)).metrics;

/** The file in the opposite order, which renames every node, and with one more service on nodes of its own. */
function ignoresHowItIsWritten(outcome: Outcome, experiment: Experiment): Finding[] {
  const system = structuredClone(experiment.system);
  const faults = JSON.stringify(system.file.faults);
  // A bridge splits all other nodes in two, and a control plane counts all nodes: no service is unrelated to those.
  const addsService = !faults.includes('bridge') && system.file.repair === undefined;
  if (addsService) {
    const nodes = takeNodes(system.machines, 1, false);
    const entry = { kind: 'membership', nodes, detector: 'fixed-timeout' };
    system.services.push({ name: 'unrelated', kind: entry.kind, nodes, entry, hasLeader: false });
  }
  const rewritten = parse(writeScenario({ ...experiment, system }, true));
  return sameMetrics(
    'node names, the order of the file and unrelated services change no metric',
    [metricsBySeed(outcome), (seed) => simulate(rewritten, seed).metrics],
    experiment.seed,
    // The node of the added service costs money.
    (name) => !name.includes('.unrelated.') && name !== 'skippedSeconds' && !(addsService && name === 'cost.perYear'),
  );
}

function ignoresSkipping(outcome: Outcome, { seed }: Experiment): Finding[] {
  if (outcome.run.skippedSeconds === 0) return [];
  // A run that skips time leaves out the totals of channels, and the balance of a kind whose load it does not extrapolate.
  const unjudged = outcome.scenario.services
    .filter((spec) => kindOf(spec).hasLoad !== true)
    .flatMap(({ name }) => BALANCE_METRICS.map((metric) => `load.${name}.${metric}`));
  const isLeftOut = (name: string): boolean =>
    unjudged.includes(name) || /^compression\.|^security\..*\.(handshakes|resumed|cpuTime)$/.test(name);
  return sameMetrics(
    'skipping changes no metric',
    [metricsBySeed(outcome), (each) => simulate(outcome.scenario, each, false).metrics],
    seed,
    (name) => name !== 'skippedSeconds' && !isLeftOut(name),
  );
}
