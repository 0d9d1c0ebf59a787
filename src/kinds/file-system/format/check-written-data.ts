/** A run does not store what clients write, so data that cannot fit is noticed here. */
import { toSeconds } from '../../../core/time.ts';
import type { ClientContext } from '../../../scenario/compile/compile-clients.ts';
import type { TreeNode } from '../../../scenario/yaml/tree.ts';
import type { ClientSpec } from '../../../workload/client.ts';
import { rateCurveOf } from '../../../workload/rate-curve.ts';
import { type FileSystemSpec, fragmentSize } from '../file-system.ts';
import { fileMessages } from './messages.ts';

/** The instants at which a changing rate is looked up. */
const STEPS = 100;

/** Undefined if the number depends on the run. */
function requestsOf(client: ClientSpec, end: number): number | undefined {
  if (client.kind === 'scripted') return client.operations.length;
  if (client.kind !== 'open') return undefined;
  if (client.arrivals.kind === 'timestamps') return client.arrivals.times.length;
  const curve = rateCurveOf(client.arrivals);
  if (curve === undefined) return undefined;
  const rates = Array.from({ length: STEPS }, (_, step) => curve.at(((step + 0.5) * end) / STEPS));
  return (rates.reduce((sum, rate) => sum + rate) / STEPS) * toSeconds(end);
}

export function checkWrittenData(
  spec: FileSystemSpec,
  client: ClientSpec,
  node: TreeNode,
  { runPeriod, reporter }: Pick<ClientContext, 'runPeriod' | 'reporter'>,
): void {
  if (client.kind === 'probe') return;
  const { write = 0, cas = 0, append = 0 } = client.mix;
  const requests = requestsOf(client, runPeriod.end);
  // A write replaces its file, and an append adds to it.
  const files = write + cas === 0 ? 0 : Math.min(client.keys.count, (requests ?? Infinity) * (write + cas));
  const written = ((files + (requests ?? 0) * append) * client.valueBytes * spec.width) / spec.needed;
  const free = spec.server.capacity * spec.nodes.length - spec.blocks * spec.width * fragmentSize(spec);
  if (free >= 0 && written > free)
    reporter.warn(node.key ?? node, fileMessages.writesDoNotFit(client.name, spec.name, written, free));
}
