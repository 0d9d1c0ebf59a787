/**
 * The metrics `compression.<service>.*` and `security.<service>.*`. They are means over the runs. Totals that grow with the traffic are
 * not extrapolated, so a run that skips time leaves them out.
 */
import { type MetricFamily, titled } from '../metric-family.ts';

const total = (...meaning: Parameters<typeof titled>) => ({ ...titled(...meaning), needsWholeRun: true });

export const compressionFamily: MetricFamily = {
  section: 'compression',
  position: 100,
  title: 'Compression, per run',
  metrics: {
    ratio: {
      ...titled('ratio of all traffic', 'number', 'higher'),
      weight: ({ bytesSent = 0 }: { readonly bytesSent?: number }) => bytesSent,
    },
    bytesSent: total('bytes sent', 'bytes', 'lower'),
    bytesSaved: total('bytes saved', 'bytes', 'higher'),
    cpuTime: total('CPU time of both ends', 'seconds', 'lower'),
  },
};

export const securityFamily: MetricFamily = {
  section: 'security',
  position: 110,
  title: 'Security, per run',
  metrics: {
    handshakes: total('handshakes', 'count', 'lower'),
    resumed: total('resumed sessions', 'count', 'neither'),
    failedHandshakes: titled('refused certificates', 'count', 'lower'),
    cpuTime: total('CPU time of cryptography', 'seconds', 'lower'),
    rejected: titled('false messages rejected', 'count', 'neither'),
    believed: titled('false messages believed', 'count', 'lower'),
    authorizerCalls: titled('calls for authorization', 'count', 'lower'),
    denied: titled('attempts denied', 'count', 'neither'),
    failedClosed: titled('attempts failed closed', 'count', 'lower'),
    failedOpen: titled('attempts let in unchecked', 'count', 'lower'),
    unauthorized: titled('unauthorized, let in', 'count', 'lower'),
  },
};
