/** The metrics of the measurements, and how each follows from the metrics of a run. */

export interface Metric {
  /** With its unit. */
  readonly label: string;
  read(run: Readonly<Record<string, number>>): number;
}

export const METRICS = {
  failed: { label: 'failed requests, %', read: (run) => 100 * (1 - run['availability.requests']) },
  'read latency': { label: 'mean latency, ms', read: (run) => 1000 * run['latency.users.read.mean'] },
  'write latency': { label: 'mean latency, ms', read: (run) => 1000 * run['latency.users.write.mean'] },
  // A run that ends before its failover has no such metric. Its downtime is a lower bound.
  failover: {
    label: 'mean failover, s',
    read: (run) => run['failover.mean'] ?? run.virtualSeconds * (1 - run['availability.userUptime']),
  },
  imbalance: { label: 'busiest server ÷ mean', read: (run) => run['load.web.peakToMean'] },
  'stale reads': { label: 'stale reads, %', read: (run) => 100 * run['stores.db.staleReads'] },
  'lost writes': { label: 'lost writes', read: (run) => run['stores.db.lostWrites'] },
  'longest wait': { label: 'longest wait of a message, s', read: (run) => run['queues.jobs.latency.max'] },
} satisfies Record<string, Metric>;

export type MetricName = keyof typeof METRICS;
