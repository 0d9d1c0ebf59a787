/** The `compare.changes` of a draft: one change for each common weakness that the system has. */
import type { ImportedSystem } from '../system.ts';
import { type DraftService, isStore } from './call-graph.ts';
import { section } from './lines.ts';
import { isEvicted } from './operations-lines.ts';
import { instancesOf, isReleased, rotationCheck } from './service-lines.ts';

type Settings = Readonly<Record<string, string | number>>;

const ALL_ZONES = '[a, b, c]';

/** `services` are those that requests reach. */
export function changeLines({ platform }: ImportedSystem, services: readonly DraftService[]): string[] {
  const pools = services.filter((each) => !isStore(each));
  const change = (
    name: string,
    some: readonly DraftService[],
    settings: (service: DraftService) => Settings,
    more: readonly string[] = [],
  ): string[] =>
    section(name, [
      ...some.flatMap((each) =>
        Object.entries(settings(each)).map(([path, value]) => `services.${each.name}.${path}: ${value}`),
      ),
      ...more,
    ]);
  const isSingle = (service: DraftService): boolean => instancesOf(service) === 1;
  const isConfined = ({ workload }: DraftService): boolean => workload.placement !== 'zones';
  const second = ({ workload: { autoscaler } }: DraftService): Settings =>
    autoscaler === undefined
      ? { instances: 2 }
      : { instances: 2, 'scaling.min': 2, 'scaling.max': Math.max(2, autoscaler.max) };
  const three = ({ workload: { software } }: DraftService): Settings =>
    software?.role === 'store' && software.model.replication === 'quorum'
      ? { instances: 3, options: '{}' }
      : { instances: 3 };
  const spreadable = platform === 'compose' ? [] : services.filter((each) => isConfined(each) && !isSingle(each));
  const evicted = platform === 'kubernetes' ? services.filter(isEvicted) : [];
  const changes = [
    ...change('two instances of each server', pools.filter(isSingle), second),
    ...change(
      'three replicas of each store',
      services.filter((each) => isStore(each) && instancesOf(each) < 3),
      three,
      evicted.map(({ name }) => `maintenance.drain-${name}.order: leader-last`),
    ),
    ...change('spread over zones', spreadable, () => ({ zones: ALL_ZONES })),
    ...change(
      'health checks',
      pools.filter((each) => !isSingle(each) && !rotationCheck(each)),
      () => ({ healthChecks: '{every: 10s}' }),
    ),
    ...change('roll back in 5 minutes', pools.filter(isReleased), () => ({ 'releases.0.bad.revertAfter': '5min' })),
    ...section('end hangs in 2 minutes', ['faults.1.repair: 2min']),
  ];
  return section('compare', section('changes', changes));
}
