/** Every chart that a result has data for, in the order in which a reader wants them. */

import { batchHeatChart } from '../../kinds/batch/report/batch-heat.ts';
import { batchUseChart } from '../../kinds/batch/report/batch-use.ts';
import { batchWaitChart } from '../../kinds/batch/report/batch-wait.ts';
import { jobResponseChart } from '../../kinds/batch/report/job-response.ts';
import { poolGoodputChart } from '../../kinds/pool/report/pool-goodput.ts';
import { poolBusyChart, poolQueuesChart } from '../../kinds/pool/report/pool-heat.ts';
import { poolServersChart } from '../../kinds/pool/report/pool-servers.ts';
import { poolSojournChart } from '../../kinds/pool/report/pool-sojourn.ts';
import { leadersChart } from '../../kinds/worker-group/report/leaders.ts';
import type { Result, RunResult } from '../../measure/result.ts';
import type { Chart, ChartMaker } from '../chart.ts';
import { availabilityChart } from './availability.ts';
import { declaredCharts } from './declared-charts.ts';
import { downtimeChart } from './downtime.ts';
import { failoverChart } from './failover.ts';
import { incidentsChart } from './incidents.ts';
import { latencyChart } from './latency.ts';
import { latencyOverTimeChart } from './latency-over-time.ts';
import { loadChart } from './load.ts';
import { lorenzChart } from './lorenz.ts';
import { repairChart } from './repair.ts';
import { suspicionsChart } from './suspicions.ts';
import { timelineChart } from './timeline.ts';
import { userUptimeChart } from './user-uptime.ts';

const MAKERS: readonly ChartMaker[] = [
  repairChart,
  availabilityChart,
  userUptimeChart,
  downtimeChart,
  incidentsChart,
  timelineChart,
  leadersChart,
  suspicionsChart,
  failoverChart,
  latencyChart,
  latencyOverTimeChart,
  poolGoodputChart,
  poolSojournChart,
  poolServersChart,
  poolBusyChart,
  poolQueuesChart,
  lorenzChart,
  jobResponseChart,
  batchWaitChart,
  batchUseChart,
  batchHeatChart,
  loadChart,
];

export function allCharts(result: Result, runs: readonly RunResult[]): Chart[] {
  return [...MAKERS.flatMap((make) => make(result, runs) ?? []), ...declaredCharts(runs)];
}
