/** Which batch clusters cannot be fast-forwarded. */
import { alertingRules } from '../../../algorithms/alerting/registry.ts';
import { nodesOf } from '../../../services/registry.ts';
import type { SystemSpec } from '../../../services/service-kind.ts';
import type { BatchSpec } from '../batch.ts';
import { periodsOf } from './job-schedule.ts';

/** Each is a clause that follows "because". */
const obstacles = {
  recordedJobs: (jobClass: string) => `the jobs of ${jobClass} follow a recording`,
  periods: (service: string) => `the daily loads of ${service} have different periods`,
  sharedNodes: (service: string, other: string) => `the tasks of ${service} compete with ${other} for the same nodes`,
  loadAlert: (service: string, alert: string) => `the alert ${alert} reads the load of ${service}, a batch cluster`,
} as const;

/** See `ServiceKind.fastForward`. In a gap the nodes of a batch cluster are idle, so nothing else may depend on their load. */
export function jobObstacle(spec: BatchSpec, { services, jobs = [], monitoring }: SystemSpec): string | undefined {
  const { name } = spec;
  const own = jobs.filter(({ target }) => target === name);
  if (own.length === 0) return undefined;
  const recorded = own.find(({ arrivals }) => arrivals.kind === 'timestamps' || arrivals.kind === 'rates');
  if (recorded !== undefined) return obstacles.recordedJobs(recorded.name);
  if (new Set(periodsOf(own)).size > 1) return obstacles.periods(name);
  const nodes = new Set(spec.nodes);
  const other = services.find((each) => each.name !== name && nodesOf(each).some((node) => nodes.has(node)));
  if (other !== undefined) return obstacles.sharedNodes(name, other.name);
  const alert = monitoring?.alerts.find(
    ({ service = name, rule, options }) => service === name && alertingRules.get(rule)?.reads(options) === 'load',
  );
  return alert && obstacles.loadAlert(name, alert.name);
}
