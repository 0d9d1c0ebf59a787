/** Every chart that a result has data for, in the order in which a reader wants them. */

import type { Result, RunResult } from '../../engine/measure/result.ts';
import type { Chart, ChartMaker } from '../chart.ts';
import { serviceSections } from '../kind-report.ts';
import { loadCharts } from '../load/load-charts.ts';
import { availabilityChart } from './availability.ts';
import { declaredCharts } from './declared-charts.ts';
import { downtimeChart } from './downtime.ts';
import { failoverChart } from './failover.ts';
import { incidentsChart } from './incidents.ts';
import { latencyChart } from './latency.ts';
import { latencyOverTimeChart } from './latency-over-time.ts';
import { loadInIncidentsChart } from './load-in-incidents.ts';
import { lorenzChart } from './lorenz.ts';
import { ninesScaleChart } from './overview/nines-scale.ts';
import { overviewCharts } from './overview/overview-charts.ts';
import { repairChart } from './repair.ts';
import { timelineChart } from './timeline.ts';
import { userUptimeChart } from './user-uptime.ts';

/** Among the `position`s of the sections of services. */
const LATENCY_POSITION = 30;
const LORENZ_POSITION = 45;

export function allCharts(result: Result, runs: readonly RunResult[]): Chart[] {
  const draw = (...makers: readonly ChartMaker[]): Chart[] => makers.flatMap((make) => make(result, runs) ?? []);
  const positioned = [
    {
      position: 0,
      charts: draw(repairChart, availabilityChart, userUptimeChart, downtimeChart, incidentsChart, timelineChart),
    },
    { position: LATENCY_POSITION, charts: draw(failoverChart, latencyChart, latencyOverTimeChart) },
    { position: LORENZ_POSITION, charts: draw(lorenzChart) },
    ...serviceSections().map(({ position, heading, charts = [] }) => ({
      position,
      charts: draw(...charts).map((chart) => ({ section: heading, ...chart })),
    })),
  ].sort((a, b) => a.position - b.position);
  return [
    ...draw(ninesScaleChart),
    ...overviewCharts(result),
    ...positioned.flatMap(({ charts }) => charts),
    ...loadCharts(result),
    ...draw(loadInIncidentsChart),
    ...declaredCharts(runs, result.overview),
  ];
}
