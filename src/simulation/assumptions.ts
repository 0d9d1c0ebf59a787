/** How much of a result rests on the values that its scenario marks as assumed. It follows the causes of downtime, and makes no further run. */

import { getOrCreate } from '../core/get-or-create.ts';
import { type FaultSpec, isNamed } from '../engine/faults/fault.ts';
import { describeFault } from '../engine/faults/prepare-fault.ts';
import { isPlace } from '../engine/faults/target.ts';
import { type Attribution, type CauseTables, NO_SOURCE } from '../engine/measure/causes/attribution.ts';
import { isSaturation } from '../engine/measure/incidents/causes.ts';
import type { ScenarioAssumptions } from '../engine/measure/result.ts';
import { allCallsOf, kindOf, nodesOf } from '../engine/service-runtime/registry.ts';
import { preparedFaults } from '../scenario/prepared-faults.ts';
import type { Scenario } from '../scenario/scenario.ts';

/** `direct`: the loss is about in proportion to the value, or exists only because of it. `indirect`: the value can change the loss. */
type Influence = 'direct' | 'indirect' | false;

const FIRST = 3;
const CAPACITY_KEYS =
  /^(serviceTime|waitTime|concurrency|latency|capacity|node|autoscaler|scaling|arrivals|endpoints)$/;
const WITHOUT_EFFECT = /^(name|description|duration|runs|seed|objective|expect|compare)(\.|$)|\.price$/;

/** The services that requests or messages reach from `roots`, and those that they rely on. */
function reachedFrom(roots: readonly string[], { services }: Scenario): Set<string> {
  const reached = new Set(roots);
  for (const name of reached) {
    for (const spec of services) {
      if (kindOf(spec).consumes?.(spec).includes(name)) reached.add(spec.name);
      if (spec.name !== name) continue;
      for (const { target } of allCallsOf(spec)) reached.add(target);
      for (const other of kindOf(spec).reliesOn?.(spec) ?? []) reached.add(other);
    }
  }
  return reached;
}

/** A row of a table of causes, with the entries of `faults` that it can come from. */
interface Loss extends Attribution {
  readonly faults: readonly FaultSpec[];
  /** Its source is certainly one of them. */
  readonly isInjected: boolean;
  /** One of them hits a zone, rack or region, so its harm depends on the placement. */
  readonly isOfPlace: boolean;
}

/**
 * Finds the entries of `faults` that are reported as a row's source. An unnamed fault is reported by its description, which is known before a
 * run only if its target is fixed. Otherwise, all unnamed faults of the kind count.
 */
function withFaultsOf(scenario: Scenario): (row: Attribution) => Loss {
  const ofPlaces = new Set<FaultSpec>();
  const known = new Map<string, FaultSpec[]>();
  for (const { spec, kind, members, parameters } of preparedFaults(scenario)) {
    if (members.some(({ targets }) => targets.some(isPlace))) ofPlaces.add(spec);
    const sources = isNamed(spec)
      ? [spec.name]
      : members.map(({ targets }) => describeFault({ kind, parameters, targets }));
    for (const source of sources) getOrCreate(known, source, (): FaultSpec[] => []).push(spec);
  }
  return (row) => {
    const faults =
      known.get(row.source) ?? scenario.faults.filter((fault) => fault.kind === row.sourceKind && !isNamed(fault));
    return {
      ...row,
      faults,
      isInjected: known.has(row.source),
      isOfPlace: faults.some((fault) => ofPlaces.has(fault)),
    };
  };
}

/** `label` is a name or an index. Undefined: any fault. */
const isFromFault = (label: string | undefined, { faults }: Loss, scenario: Scenario): boolean =>
  faults.some((fault) => label === undefined || fault.name === label || fault === scenario.faults[Number(label)]);

const isFromLoad = ({ cause, sourceKind }: Attribution): boolean =>
  sourceKind === NO_SOURCE.sourceKind || isSaturation(cause) || cause === 'busy partition';

/** No fault can hit a service without nodes, so its outages are its own. */
const isOwnOutage = ({ service, sourceKind }: Attribution, { services }: Scenario): boolean =>
  sourceKind === 'outage' && services.some((spec) => spec.name === service && nodesOf(spec).length === 0);

/** A loss of a service without releases is charged to those of the services that reach it, or that it reaches. */
function isFromReleaseOf(name: string, { service, sourceKind, isInjected }: Loss, scenario: Scenario): boolean {
  if (isInjected || (sourceKind !== 'release' && sourceKind !== 'bad-release')) return false;
  const hasReleases = scenario.services.some(
    (spec) => spec.name === service && kindOf(spec).failures?.changes?.(spec).length,
  );
  if (hasReleases) return service === name;
  return reachedFrom([name], scenario).has(service) || reachedFrom([service], scenario).has(name);
}

function ofService([name, key = '', ...rest]: readonly string[], row: Loss, scenario: Scenario): Influence {
  const { service, sourceKind } = row;
  if (key === 'releases')
    return isFromReleaseOf(name, row, scenario) && (sourceKind !== 'release' || !rest.includes('bad')) && 'direct';
  if (key === 'calls' || key === 'target') {
    const callee = scenario.services.find((each) => each.name === rest[0]?.split('/')[0])?.name ?? name;
    return service !== name && reachedFrom([callee], scenario).has(service) && 'indirect';
  }
  if (service !== name) return false;
  if (CAPACITY_KEYS.test(key)) return isFromLoad(row) && 'direct';
  if (key === 'zones') return row.isOfPlace && 'direct';
  return /^(|instances|availability|outages|errors)$/.test(key) ? 'direct' : 'indirect';
}

function influenceOf(path: string, row: Loss, scenario: Scenario): Influence {
  const [section, ...rest] = path.split('.');
  const [name, key] = rest;
  if (WITHOUT_EFFECT.test(path)) return false;
  if (section === 'faults') return !isOwnOutage(row, scenario) && isFromFault(name, row, scenario) && 'direct';
  if (section === 'maintenance')
    return row.sourceKind === section && (name === undefined || row.source === `maintenance ${name}`) && 'direct';
  if (section === 'services' && name !== undefined) return ofService(rest, row, scenario);
  if (section === 'clients' && CAPACITY_KEYS.test(key)) return isFromLoad(row) && 'direct';
  return !isOwnOutage(row, scenario) && (path !== 'topology.zones' || row.isOfPlace) && 'indirect';
}

/** Undefined if the scenario marks nothing. Without causes, it has no shares. */
export function assumptionsOf(scenario: Scenario, causes?: CauseTables): ScenarioAssumptions | undefined {
  const { assumed = [], leftOut = [], clients, jobs = [], services } = scenario;
  if (assumed.length + leftOut.length === 0) return undefined;
  const reached = reachedFrom(
    [...clients, ...jobs].map(({ target }) => target),
    scenario,
  );
  const gaps = {
    values: assumed.length,
    leftOut,
    services: services.length,
    unreached: services.map(({ name }) => name).filter((name) => !reached.has(name)),
  };
  const basis = causes?.downtime.total ? 'downtime' : 'lostRequests';
  const rows = causes?.[basis].rows ?? [];
  if (rows.length === 0 || assumed.length === 0) return gaps;
  const losses = rows.map(withFaultsOf(scenario));
  const influences = assumed.map((path) => losses.map((row) => influenceOf(path, row, scenario)));
  const shareWhere = (holds: (row: number) => unknown): number =>
    Math.min(
      1,
      rows.reduce((sum, { share }, row) => sum + (holds(row) ? share : 0), 0),
    );
  const ranked = (wanted: Influence) =>
    assumed
      .map((path, i) => ({ path, share: shareWhere((row) => influences[i][row] === wanted) }))
      .filter(({ share }) => share > 0)
      .sort((a, b) => b.share - a.share);
  const share = shareWhere((row) => influences.some((each) => each[row]));
  return { ...gaps, loss: { basis, share, first: [...ranked('direct'), ...ranked('indirect')].slice(0, FIRST) } };
}
