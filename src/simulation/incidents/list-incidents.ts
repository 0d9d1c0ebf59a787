/** The classes of incidents of a scenario, or why it is not a steady state with incidents. */

import type { Scenario } from '../../scenario/scenario.ts';
import { limitsRemember } from '../../services/calls/service-limits.ts';
import { kindOf, nodesOf } from '../../services/registry.ts';
import { obstacles } from './messages.ts';
import { type SingleClass, singleClasses } from './single-classes.ts';
import { sourcesOf } from './sources.ts';

/** The mean incident may last for this share of a run. Longer ones are often cut off by its end. */
const LENGTH_SHARE_MAX = 0.02;
/** A service may have this many active incidents on average. With more, overlaps of ever higher order matter. */
const ACTIVE_MAX = 0.3;

/** Returns the obstacle as a clause, if there is one. */
export function listIncidents(scenario: Scenario): SingleClass[] | string {
  const { duration, services } = scenario;
  const sources = historyDependence(scenario) ?? sourcesOf(scenario);
  const classes = typeof sources === 'string' ? sources : singleClasses(sources, duration);
  if (typeof classes === 'string') return classes;
  if (classes.length === 0) return obstacles.nothingRecurs;
  const long = classes.find(({ lengths }) => lengths.mean > LENGTH_SHARE_MAX * duration);
  if (long !== undefined) return obstacles.tooLong(`"${long.name}"`);
  const crowded = services.find(({ name }) => activeIn(classes, name, duration) > ACTIVE_MAX);
  return crowded === undefined ? classes : obstacles.crowded(crowded.name);
}

const activeIn = (classes: readonly SingleClass[], service: string, duration: number): number =>
  classes.reduce(
    (sum, { services, count, lengths }) => (services.includes(service) ? sum + (count * lengths.mean) / duration : sum),
    0,
  );

function historyDependence(scenario: Scenario): string | undefined {
  const { clients, services, jobs = [], verify, security, backups = [], topology } = scenario;
  if (clients.length === 0) return obstacles.noClients;
  if (jobs.length > 0) return obstacles.jobs;
  if (scenario.rareEvents !== undefined) return obstacles.rareEvents;
  if (verify.linearizability || verify.liveness || verify.steadyLeader) return obstacles.history;
  if (security !== undefined) return obstacles.certificates;
  if (backups.length > 0) return obstacles.backups;
  for (const client of clients) {
    if (client.kind === 'scripted') return obstacles.scriptedClient(client.name);
    const isRecorded = client.kind === 'open' && 'source' in client.arrivals;
    if (isRecorded || client.keys.kind === 'recorded') return obstacles.recordedLoad(client.name);
  }
  for (const spec of services) {
    const { failures, holdsData, adminOperations } = kindOf(spec);
    const own = failures?.historyDependence?.(spec) ?? limitsRemember(spec, scenario);
    if (own !== undefined) return own;
    if (adminOperations?.(spec).length) return obstacles.setTimes(`an admin operation of ${spec.name}`);
    const fillsUp = nodesOf(spec).some((node) => Number.isFinite(topology.nodes[node].machine.disk.capacity));
    if (holdsData === true && fillsUp) return obstacles.diskCapacity(spec.name);
  }
  return undefined;
}
