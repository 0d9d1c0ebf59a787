/** The metrics of a summary that are only lower bounds: see `censoring.ts`. */
import { measurementsOf } from './metric-families.ts';
import { timesOf } from './metric-family.ts';
import type { Quantiles, RunResult, Summary } from './result.ts';

const within = (prefix: string, names: readonly string[] = []): string[] => names.map((name) => `${prefix}.${name}`);

const ofTimes = (name: string, times: Quantiles | undefined): string[] => within(name, times?.censored);

/** Returns the summary with `censored`, if it has such metrics. */
export function withCensored(summary: Summary, runs: readonly RunResult[]): Summary {
  const { failover, failoverByStore = {}, alerts, repair, changes = {}, otherPercentiles = {} } = summary;
  const alertsByPrefix = [
    ['alerts', alerts?.pages] as const,
    ...Object.entries(alerts?.byName ?? {}).map(([name, alert]) => [`alerts.${name}`, alert] as const),
  ];
  const names = new Set([
    ...ofTimes('failover', failover),
    ...Object.entries(failoverByStore).flatMap(([store, times]) => ofTimes(`failover.${store}`, times)),
    ...runs
      .flatMap(measurementsOf)
      .flatMap(({ family, service, measured }) => within(`${family.section}.${service}`, family.censored?.(measured))),
    ...measurementsOf(summary).flatMap(({ family, service, measured }) =>
      timesOf(family, measured).flatMap(([name, times]) => ofTimes(`${family.section}.${service}.${name}`, times)),
    ),
    ...alertsByPrefix.flatMap(([prefix, alert]) => [
      ...ofTimes(`${prefix}.timeToDetect`, alert?.timeToDetect),
      ...ofTimes(`${prefix}.timeToReset`, alert?.timeToReset),
    ]),
    ...ofTimes('repair.timeToRepair', repair?.timeToRepair),
    ...within('repair', repair?.timeToRepair.censored && Object.keys(repair.phases)),
    ...Object.entries(changes).flatMap(([name, { outcomes }]) =>
      'not over' in outcomes ? `changes.${name}.time` : [],
    ),
    ...Object.keys(otherPercentiles).filter((name) => otherPercentiles[name].censored),
  ]);
  return names.size === 0 ? summary : { ...summary, censored: [...names] };
}

export const isCensored = ({ censored }: Pick<Summary, 'censored'>, metric: string): boolean =>
  censored?.includes(metric) === true;
