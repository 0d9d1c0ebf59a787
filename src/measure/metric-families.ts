/**
 * The metric families that summaries, expectations and comparisons know. Registering a kind of service adds its family. The families
 * that are defined in this layer are listed here, so that stored results can be read without loading the services.
 */

import { batchFamily } from '../kinds/batch/measure/batch-metrics.ts';
import { cacheFamily } from '../kinds/cache/measure/cache-metrics.ts';
import { regionFamily } from '../kinds/cache/measure/region-metrics.ts';
import { poolFamily } from '../kinds/pool/measure/pool-metrics.ts';
import { electionFamily } from '../kinds/worker-group/measure/election-metrics.ts';
import { backupFamily } from './backups/backup-metrics.ts';
import { compressionFamily, securityFamily } from './channels/channel-metrics.ts';
import { configFamily } from './config-changes/config-metrics.ts';
import { detectionFamily } from './detection/detection-metrics.ts';
import type { MetricFamily } from './metric-family.ts';
import { storeFamily } from './replication/store-metrics.ts';

const families = new Map<string, MetricFamily>();

/** By section, in the order of the sections in a summary. */
export const metricFamilies: ReadonlyMap<string, MetricFamily> = families;

/** Throws if another family has the same section. */
export function addMetricFamily(family: MetricFamily): void {
  const { section } = family;
  if ((families.get(section) ?? family) !== family) throw new Error(`the metric section "${section}" is taken`);
  families.set(section, family);
}

for (const family of [
  poolFamily,
  cacheFamily,
  regionFamily,
  batchFamily,
  storeFamily,
  electionFamily,
  detectionFamily,
  backupFamily,
  configFamily,
  compressionFamily,
  securityFamily,
])
  addMetricFamily(family);
