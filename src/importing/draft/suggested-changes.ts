/** The `compare.changes` of a draft: one change for each common weakness that the system has. */
import { type DraftService, isExternal, isPool, isReplicated } from './call-graph.ts';
import { section } from './lines.ts';
import { isEvicted } from './operations-lines.ts';
import { type DraftContext, instancesOf, isReleased, rotationCheck } from './service-lines.ts';

const ALL_ZONES = '[a, b, c]';

const set = ({ name }: DraftService, path: string, value: string | number): string =>
  `services.${name}.${path}: ${value}`;

const failsOverByHand = ({ workload }: DraftService): boolean =>
  workload.software?.model?.options?.includes('manual') === true;

/** A second server is of little use unless callers notice that one has failed. */
function checks(service: DraftService, { backends }: DraftContext): string[] {
  const hasProduct = backends.has(service) || [...backends.values()].includes(service);
  return isPool(service) && !hasProduct && !rotationCheck(service)
    ? [set(service, 'healthChecks', '{every: 10s}')]
    : [];
}

function secondServer(service: DraftService, context: DraftContext): string[] {
  const { autoscaler } = service.workload;
  if (!isPool(service) || instancesOf(service) > 1) return [];
  const bounds =
    autoscaler === undefined
      ? []
      : [set(service, 'scaling.min', 2), set(service, 'scaling.max', Math.max(2, autoscaler.max))];
  return [set(service, 'instances', 2), ...bounds, ...checks(service, context)];
}

function threeReplicas(service: DraftService, { platform }: DraftContext): string[] {
  if (!isReplicated(service)) return [];
  const failover = failsOverByHand(service) ? [set(service, 'options.failover', 'automatic')] : [];
  if (instancesOf(service) >= 3) return failover;
  return [
    set(service, 'instances', 3),
    ...failover,
    ...(service.workload.software?.model?.replication === 'quorum' ? [set(service, 'options', '{}')] : []),
    ...(platform === 'kubernetes' && isEvicted(service)
      ? [`maintenance.drain-${service.name}.order: leader-last`]
      : []),
  ];
}

/** `reached` are the services that requests reach. */
export function changeLines(reached: readonly DraftService[], context: DraftContext): string[] {
  const services = reached.filter((each) => !isExternal(each));
  const each = (lines: (service: DraftService, context: DraftContext) => string[]): string[] =>
    services.flatMap((service) => lines(service, context));
  const [servers, replicas] = [each(secondServer), each(threeReplicas)];
  const checked = each((service) => (instancesOf(service) > 1 ? checks(service, context) : []));
  const zones = each((service) => (service.workload.placement === 'zones' ? [] : [set(service, 'zones', ALL_ZONES)]));
  // One service without a copy elsewhere is enough to fail every request.
  const everywhere = [...zones, ...servers, ...replicas, ...checked];
  const redundancy =
    context.platform === 'compose'
      ? [
          ...section('three hosts', [`topology.zones: ${ALL_ZONES}`, ...everywhere]),
          ...section('repair the host in 10 minutes', ['faults.2.repair: 10min']),
        ]
      : [
          ...section('two instances of each server', servers),
          ...section('three replicas of each store', replicas),
          ...section('every service in several zones', zones.length > 0 ? everywhere : []),
          ...section('health checks', checked),
        ];
  const rollback = each((service) => (isReleased(service) ? [set(service, 'releases.0.bad.revertAfter', '5min')] : []));
  const changes = [
    ...redundancy,
    ...section('roll back in 5 minutes', rollback),
    ...section('end hangs in 2 minutes', ['faults.1.repair: 2min']),
  ];
  return section('compare', section('changes', changes));
}
