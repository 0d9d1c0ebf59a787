/** The metrics on which thresholds can be set. Monitoring systems have them for every service. */
import type { Micros } from '../../core/time.ts';
import { formatDecimal, formatDuration, formatShare } from '../../core/units/format-quantity.ts';
import type { QuantityKind } from '../../core/units/parse-quantity.ts';
import type { AlertingRule, MonitoredService } from './alerting.ts';

export interface MonitoredMetric {
  readonly summary: string;
  readonly unit: Extract<QuantityKind, 'share' | 'duration' | 'rate' | 'number'>;
  readonly reads: ReturnType<AlertingRule['reads']>;
  /** The value for the whole service. Absent if each machine has its own value, see `up`. */
  of?(service: MonitoredService, window: Micros): number;
}

const latency = (name: string, quantile: number): [string, MonitoredMetric] => [
  name,
  {
    summary: `the latency within which ${formatShare(quantile)} of the requests are answered, fail or time out`,
    unit: 'duration',
    reads: 'load',
    of: (service, window) => service.latency(quantile, window),
  },
];

export const MONITORED_METRICS: ReadonlyMap<string, MonitoredMetric> = new Map<string, MonitoredMetric>([
  [
    'errors',
    {
      summary: 'share of the requests that fail',
      unit: 'share',
      reads: 'requests',
      of: (service, window) => service.errors(window),
    },
  ],
  [
    'requests',
    {
      summary: 'requests per second',
      unit: 'rate',
      reads: 'requests',
      of: (service, window) => service.requests(window),
    },
  ],
  latency('p50', 0.5),
  latency('p90', 0.9),
  latency('p95', 0.95),
  latency('p99', 0.99),
  latency('p999', 0.999),
  [
    'utilization',
    {
      summary: 'busy cores as a share of all cores',
      unit: 'share',
      reads: 'load',
      of: (service, window) => service.utilization(window),
    },
  ],
  [
    'queue',
    {
      summary:
        "requests queued at the service's servers; for a message queue its backlog, and for a batch cluster its waiting tasks",
      unit: 'number',
      reads: 'load',
      of: (service, window) => service.queue(window),
    },
  ],
  [
    'ready',
    {
      summary: 'servers that accept requests',
      unit: 'number',
      reads: 'machines',
      of: (service) => service.ready(),
    },
  ],
  ['up', { summary: '1 for a machine that answers, 0 for one that is silent', unit: 'number', reads: 'machines' }],
]);

/** Formats a value for the reason of an alert. */
export function formatMetricValue({ unit }: MonitoredMetric, value: number): string {
  if (unit === 'share') return formatShare(value);
  if (unit === 'duration') return formatDuration(value);
  const short = formatDecimal(value, value >= 100 ? 0 : 2);
  return unit === 'rate' ? `${short}/s` : short;
}
