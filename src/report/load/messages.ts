/** The words for the load. They state measurements, and judge nothing. */

import { askFamilies } from '../../engine/measure/metric-families.ts';
import type { LoadResource, PeakResource, Result } from '../../engine/measure/result.ts';
import { wholePercent } from '../findings/cause-messages.ts';
import { spanText } from '../findings/messages.ts';
import { formatCount, formatRate } from '../format.ts';
import type { ShownLoad } from './service-loads.ts';

const MANY_SERVERS = 10;

export const usePercent = (use: number): string => wholePercent(use >= 0.995 ? 1 : use);

/** One of many servers has a small share of the requests. */
export const finePercent = (share: number): string =>
  share > 0 && share < 0.095 ? `${Number((100 * share).toPrecision(2))} %` : usePercent(share);

export const percentOf = ({ resource, servers }: ShownLoad, use: number): string =>
  (resource === 'requests' && servers > MANY_SERVERS ? finePercent : usePercent)(use);

/** For the timeline: `73 %`, or `120/s` for requests. */
export const useText = (resource: LoadResource, use: number): string =>
  resource === 'requests' ? `${formatRate(Number(use.toPrecision(use < 100 ? 2 : 3)))}/s` : usePercent(use);

/** `work`: what the service's requests are called. */
export function resourceName({ resource, to, of }: PeakResource, work = 'requests'): string {
  if (resource === 'requests') return `share of ${work}`;
  return to !== undefined ? `connections to ${to}` : of !== undefined ? `connections of ${of}` : resource;
}

export const workOf = ({ summary }: Result, service: string): string =>
  askFamilies(summary, service, (family) => family.spreads) ?? 'requests';

export const periodText = (load: ShownLoad): string => (load.isThroughout ? 'throughout' : spanText(load));

/** Names and times are those of one run, if the result has several. Older results have only means by name. */
export const seedOf = ({ seed }: ShownLoad, { runs, summary }: Result): number | undefined =>
  runs.length > 1 && summary.peakLoad !== undefined ? seed : undefined;

/** The most servers that were ready together, at any time of the run that is drawn. */
export const mostReady = ({ servers, spread }: ShownLoad): number =>
  Math.max(servers, ...(spread?.steps ?? []).map(({ ready }) => ready));

/** The servers of the fullest period, as in `2 of 3`. */
export const serversText = (load: ShownLoad): string =>
  formatCount(load.servers) + (mostReady(load) > load.servers ? ` of ${formatCount(mostReady(load))}` : '');

/** A limit that all servers share has no busiest one. */
export const hasBusiest = (load: ShownLoad): boolean =>
  mostReady(load) > 1 && (load.resource !== 'connections' || load.to !== undefined);

export const busiestName = ({ names, leader }: ShownLoad): string =>
  leader === undefined ? names[0] : `${names[0]}, ${leader === 0 ? 'the leader' : 'a follower'}`;

/** Undefined where the bars are these shares, or the server has none. */
export function requestShareText({ service, resource, requestShare }: ShownLoad, result: Result): string | undefined {
  if (resource === 'requests' || !requestShare) return undefined;
  return `${finePercent(requestShare)} of the ${workOf(result, service)}`;
}

export const hottestRow = ({ hottest }: ShownLoad): [label: string, value: string] | undefined =>
  hottest && [
    `Hottest ${hottest.kind}`,
    `${hottest.kind === 'range' ? 'range ' : ''}${hottest.name}, with ${usePercent(hottest.share)} of the requests`,
  ];

/** What the numbers are of, where that is not the scenario as it ran. */
export function loadCaveat({ summary, runs }: Result): string | undefined {
  if (summary.estimate !== undefined) return 'The load is that of a time without incidents.';
  if (summary.peakLoad !== undefined) return undefined;
  const over = runs.length > 1 ? 'by name over all runs can hide a skew' : 'over the whole run can hide an overload';
  return `Means ${over}. Run the scenario again.`;
}
