/** The additive quantities of a sample, from which an estimate has all its totals. */

import { SECOND, toSeconds } from '../../../../core/time.ts';
import { callName } from '../../../../engine/kernel/observations/call-name.ts';
import { attributionKey, NO_SOURCE } from '../../../../engine/measure/causes/attribution.ts';
import { endpointFamily } from '../../../../engine/measure/endpoint-metrics.ts';
import { measurementsOf } from '../../../../engine/measure/metric-families.ts';
import { covers } from '../../../../engine/measure/objective/objective.ts';
import type { Incident, RunResult } from '../../../../engine/measure/result.ts';
import { type ClientSpec, endpointsOfClient } from '../../../../engine/workload/client.ts';
import { offered } from '../../../../scenario/offered-load.ts';
import type { Scenario } from '../../../../scenario/scenario.ts';
import { sumOf } from '../sums.ts';
import type { SampleTask } from './run-sample.ts';
import { type ClientLoss, downtimeOfRareUsers } from './user-downtime.ts';
import { shareIn, type TimeWindow, type WindowCounts } from './watch-windows.ts';

/**
 * By name: `seconds`, `down` and `userDown` (seconds); `requests`, `made`, `lost` and `failed`; `objective`, `bad` and `unanswered`;
 * `cost`; and the parts of tables, whose names are a prefix, a line feed and a key. The prefix of the sums of a client or a metric
 * family is `clients` or the family's section, and the client or service.
 */
export type Amounts = Readonly<Record<string, number>>;

const WHOLES: ReadonlyMap<string, string> = new Map([
  ['down', 'seconds'],
  ['userDown', 'seconds'],
  ['lost', 'requests'],
  ['bad', 'objective'],
  ['missed', 'judged'],
]);

/** For a loss: the amount of which it is the lost part. Undefined for other amounts. */
export function wholeOf(amount: string): string | undefined {
  const parts = amount.split('\n');
  const whole = parts.length === 1 || parts.length === 3 ? WHOLES.get(parts[parts.length - 1]) : undefined;
  return whole && parts.with(-1, whole).join('\n');
}

export const lossOfClient = (client: string): string => `clients\n${client}\nlost`;

/** Extrapolated counts are fractions, whose differences need not be exactly 0. */
export const lostOf = ({ made, answered }: WindowCounts): number => (made - answered > 1e-6 ? made - answered : 0);

/** The answers that came too late for the objective. */
export const slowOf = ({ caller, latencies, answered }: WindowCounts, { objective }: Scenario): number =>
  objective?.within !== undefined && latencies.count > 0 && covers(objective, `${caller.client}.${caller.f}`)
    ? latencies.shareAbove(toSeconds(objective.within)) * answered
    : 0;

const shareOfIncident = ({ startSeconds, endSeconds }: Incident, window: TimeWindow): number =>
  shareIn(window, startSeconds * SECOND, endSeconds * SECOND);

export const downIn = ({ incidents }: RunResult, window: TimeWindow): number =>
  sumOf(incidents, (incident) => incident.downSeconds * shareOfIncident(incident, window));

type AddAmount = (name: string, amount: number) => void;

/**
 * Adds the requests and losses of each client and endpoint, and returns the lost ones that count for availability by request, unscaled.
 * An open loop counts with the mean rate of the long run, so that the total of its requests is exact.
 */
function addRequests(
  { scenario, scales, rates = [] }: SampleTask,
  window: TimeWindow,
  all: readonly WindowCounts[],
  add: AddAmount,
): number {
  const { clients, objective } = scenario;
  const countsProbes = clients.every(({ kind }) => kind === 'probe');
  let lostInRun = 0;
  for (const [index, client] of clients.entries()) {
    const scale = scales[client.name];
    const own = all.filter(({ caller }) => caller.client === client.name);
    const seconds = toSeconds(window.to - window.from);
    const counted = scale * sumOf(own, (each) => each.made);
    const made = seconds * (rates[index] ?? counted / seconds);
    if (countsProbes || client.kind !== 'probe') add('made', counted);
    for (const counts of own) {
      add(`unanswered\n${client.name}.${counts.caller.f}`, scale * lostOf(counts));
      add(`timeouts\n${client.name}.${counts.caller.f}`, scale * counts.timedOut);
    }
    for (const { name, share } of (endpointsOfClient(client) && client.endpoints) ?? [{ name: undefined, share: 1 }]) {
      const total = (of: (counts: WindowCounts) => number): number =>
        scale * sumOf(own, (counts) => (name === undefined || counts.caller.f === callName(name) ? of(counts) : 0));
      const requests = share * made;
      const lost = total(lostOf);
      const isCounted = countsProbes || client.kind !== 'probe';
      const prefixes = [
        `clients\n${client.name}\n`,
        name && `${endpointFamily.section}\n${client.name}.${name}\n`,
        isCounted && '',
      ];
      for (const prefix of prefixes.filter((each) => typeof each === 'string')) {
        add(`${prefix}requests`, requests);
        add(`${prefix}lost`, lost);
      }
      const failed = total((counts) => counts.failed);
      if (isCounted) add('failed', failed);
      if (isCounted) lostInRun += lost / scale;
      if (objective === undefined || !covers(objective, `${client.name}.${callName(name)}`)) continue;
      add('objective', requests);
      add('unanswered', lost);
      add('bad', lost + total((counts) => slowOf(counts, scenario)));
    }
  }
  return lostInRun;
}

/** Empty if a client has a closed loop. */
function openLoopLosses(
  { scenario, scales, rates = [] }: SampleTask,
  seconds: number,
  all: readonly WindowCounts[],
): ClientLoss[] {
  if (scenario.clients.some(({ kind }) => kind === 'closed')) return [];
  return scenario.clients.flatMap((client, index) => {
    if (client.kind !== 'open') return [];
    const own = all.filter(({ caller }) => caller.client === client.name);
    const made = scales[client.name] * sumOf(own, (each) => each.made);
    // Users who call again within the sample do so at the rate of that time of day.
    const isLocal = client.arrivals.kind === 'diurnal' && made > client.users;
    return {
      users: client.users,
      rate: isLocal ? made / seconds : (rates[index] ?? 0),
      lost: scales[client.name] * sumOf(own, lostOf),
    };
  });
}

/** The requests to a service that each of the sample's stands for. Probes and users have different scales, so their mix counts. */
function gainOf({ scenario, scales, loadShare }: SampleTask, all: readonly WindowCounts[], service: string): number {
  if (loadShare === 1) return 1;
  const { services, clients } = scenario;
  const madeBy = ({ name }: ClientSpec): number =>
    sumOf(all, ({ caller, made }) => (caller.client === name ? made : 0));
  const whole = offered(services, clients, (client) => scales[client.name] * madeBy(client));
  return Number(whole.get(service)) / Number(offered(services, clients, madeBy).get(service)) || 1 / loadShare;
}

/** `isPhase`: only the amounts that are known for any window of a run, as a phase of a chain needs them. */
export function amountsOf(
  task: SampleTask,
  result: RunResult,
  window: TimeWindow,
  all: readonly WindowCounts[],
  isPhase: boolean,
): Amounts {
  const { duration } = task.scenario;
  const seconds = toSeconds(window.to - window.from);
  const amounts = new Map<string, number>();
  // A sum of 0 is kept for a metric family, since a metric without its sum is left out.
  const add: AddAmount = (name, amount) => {
    if (amount !== 0 || name.startsWith(`${endpointFamily.section}\n`))
      amounts.set(name, (amounts.get(name) ?? 0) + amount);
  };
  for (const { family, service, measured } of isPhase ? [] : measurementsOf(result))
    for (const [name, sum] of Object.entries(family.sums?.(measured, seconds, gainOf(task, all, service)) ?? {}))
      amounts.set(`${family.section}\n${service}\n${name}`, sum);
  add('seconds', seconds);
  add('cost', ((result.cost ?? 0) * seconds) / result.virtualSeconds);
  for (const incident of result.incidents) {
    const share = shareOfIncident(incident, window);
    add('down', share * incident.downSeconds);
    add(`incidents\n${incident.cause}`, share);
    for (const segment of incident.segments)
      add(`down\n${attributionKey({ service: '', ...NO_SOURCE, ...segment })}`, share * segment.seconds);
  }
  const lostInRun = addRequests(task, window, all, add);
  if (isPhase) return Object.fromEntries(amounts);

  // These tables cover the whole run, of which the measured time has nearly all losses.
  const { failed, unknown } = result.availability.counts;
  const ofLost = failed + unknown > 0 ? (amounts.get('lost') ?? 0) / (failed + unknown) : 0;
  if (ofLost > 0)
    add(
      'userDown',
      downtimeOfRareUsers(openLoopLosses(task, seconds, all), task.loadShare) ??
        ((1 - (result.availability.userUptime ?? 1)) * toSeconds(duration) * lostInRun) / (failed + unknown),
    );
  for (const row of result.lostRequests ?? []) add(`lost\n${attributionKey(row)}`, ofLost * row.count);
  for (const [service, errors] of Object.entries(result.errorsByService ?? {}))
    for (const [reason, count] of Object.entries(errors)) add(`errors\n${service}\n${reason}`, ofLost * count);
  const down = 1 - (result.availability.time ?? 1);
  for (const [zone, share] of Object.entries(result.availability.timeByZone))
    amounts.set(`zone\n${zone}`, down > 0 ? ((amounts.get('down') ?? 0) * (1 - share)) / down : 0);
  const ofDown = down > 0 ? (amounts.get('down') ?? 0) / (down * toSeconds(duration)) : 1;
  for (const [name, { downShare }] of Object.entries(result.system?.services ?? {}))
    add(`service\n${name}`, ofDown * downShare * toSeconds(duration));
  return Object.fromEntries(amounts);
}
