/** How much of a result rests on the values that its scenario marks as assumed. It follows the causes of downtime, and makes no further run. */
import type { Attribution, CauseTables } from '../engine/measure/causes/attribution.ts';
import type { ScenarioAssumptions } from '../engine/measure/result.ts';
import { dependenciesOf, kindOf } from '../engine/service-runtime/registry.ts';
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
      for (const { target } of dependenciesOf(spec)) reached.add(target);
      for (const other of kindOf(spec).reliesOn?.(spec) ?? []) reached.add(other);
    }
  }
  return reached;
}

/** `label` is a name or an index. A fault without a name is known only by its kind and by the targets in its description. */
function isFromFault(label: string | undefined, { source, sourceKind }: Attribution, { faults }: Scenario): boolean {
  const unnamed = faults.filter(({ name }) => name.startsWith(`${sourceKind}#`));
  const matching = [
    faults.filter(({ name }) => name === source),
    unnamed.filter(({ targets }) => targets.some((target) => `${source} `.includes(` ${target} `))),
    unnamed,
  ].find(({ length }) => length > 0);
  return (matching ?? []).some(
    ({ name, kind }) => label === undefined || name === label || name === `${kind}#${Number(label) + 1}`,
  );
}

const isFromLoad = ({ cause, sourceKind }: Attribution): boolean =>
  sourceKind === 'none' || /overload|busy|queue full|slow/.test(cause);

function ofService([name, key = '', ...rest]: readonly string[], row: Attribution, scenario: Scenario): Influence {
  const { service, source, sourceKind } = row;
  if (key === 'releases') {
    const isOwn = /release$/.test(sourceKind) && `${source} `.includes(` of ${name} `);
    return isOwn && (sourceKind !== 'release' || !rest.includes('bad')) && 'direct';
  }
  if (key === 'calls' || key === 'target') {
    const callee = scenario.services.find((each) => each.name === rest[0]?.split('/')[0])?.name ?? name;
    return service !== name && reachedFrom([callee], scenario).has(service) && 'indirect';
  }
  if (service !== name) return false;
  if (CAPACITY_KEYS.test(key)) return isFromLoad(row) && 'direct';
  if (key === 'zones') return /outage|partition/.test(sourceKind) && 'direct';
  return /^(|instances|availability|outages|errors)$/.test(key) ? 'direct' : 'indirect';
}

function influenceOf(path: string, row: Attribution, scenario: Scenario): Influence {
  const [section, ...rest] = path.split('.');
  const [name, key] = rest;
  const isOwnOutage = row.source === `outage of ${row.service}`;
  if (WITHOUT_EFFECT.test(path)) return false;
  if (section === 'faults') return !isOwnOutage && isFromFault(name, row, scenario) && 'direct';
  if (section === 'maintenance')
    return (name === undefined ? row.sourceKind === section : row.source === `maintenance ${name}`) && 'direct';
  if (section === 'services' && name !== undefined) return ofService(rest, row, scenario);
  if (section === 'clients' && CAPACITY_KEYS.test(key)) return isFromLoad(row) && 'direct';
  return !isOwnOutage && (path !== 'topology.zones' || /outage|partition/.test(row.sourceKind)) && 'indirect';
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
  const influences = assumed.map((path) => rows.map((row) => influenceOf(path, row, scenario)));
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
