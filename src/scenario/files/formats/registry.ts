/** The known formats. The first whose signature matches reads the file; `fivenines list traces` shows all of them. */
import { accessLog } from './access-log.ts';
import { alb } from './alb.ts';
import { cloudWatchData, cloudWatchStatistics } from './cloudwatch.ts';
import { DISTRIBUTED_TRACES } from './distributed-traces.ts';
import { envoy } from './envoy.ts';
import type { RecordingFormat } from './format.ts';
import { gatling } from './gatling.ts';
import { grafana } from './grafana.ts';
import { har } from './har.ts';
import { jmeterCsv, jmeterXml } from './jmeter.ts';
import { k6Csv, k6Json } from './k6.ts';
import { locust } from './locust.ts';
import { prometheus } from './prometheus.ts';
import { PUBLIC_TRACES } from './public-traces.ts';
import { vegetaCsv, vegetaJson } from './vegeta.ts';
import { w3c } from './w3c.ts';

// Documents and tables come before logs, because their fields may quote log lines.
export const RECORDING_FORMATS: readonly RecordingFormat[] = [
  ...DISTRIBUTED_TRACES,
  har,
  prometheus,
  cloudWatchData,
  cloudWatchStatistics,
  jmeterXml,
  jmeterCsv,
  gatling,
  k6Csv,
  k6Json,
  locust,
  vegetaCsv,
  vegetaJson,
  ...PUBLIC_TRACES,
  w3c,
  alb,
  envoy,
  accessLog,
  grafana,
];
