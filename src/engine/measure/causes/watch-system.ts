/** Watches the health and the request slots of all services, whatever their kind. */
import type { Micros } from '../../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import { forEachCondition, type HealthContext, type HealthLog } from '../incidents/health.ts';
import type { Period } from '../measured-requests.ts';
import type { CallTarget } from '../throughput.ts';
import type { RunService } from './attribution.ts';
import type { ActingSource } from './fault-sources.ts';
import type { WatchedPart } from './inquiry.ts';

/** Integrals since the boot, in slot-microseconds, of the occupied slots and of all slots. */
export interface SlotUse {
  readonly taken: number;
  readonly available: number;
}

/** A service as the observers of causes need to know it. */
export interface ObservedService
  extends Pick<RunService, 'kind' | 'calls'>,
    Pick<WatchedPart, 'caches' | 'lacksBandwidth' | 'hadDiskBacklog'>,
    CallTarget {
  /** It keeps nothing on the disks of its nodes. */
  readonly isDiskless?: boolean;
  /** Every node on which it may run. */
  readonly nodes: readonly NodeId[];
  /** The services that it needs besides those of its `calls`: for authorization, or for its configuration. */
  readonly reliesOn?: readonly string[];
  /** The admin operations and revocations that the scenario plans for it, in the order of time. */
  readonly operations?: readonly ActingSource[];
  /** See `Service.health`. */
  health(context: HealthContext): readonly HealthLog[];
  /** Whether one of its machines has no free core now. */
  lacksCores?(): boolean;
  readonly isCutOff?: WatchedPart['isCutOff'];
  slotUse?(): SlotUse;
  /** The busy time since the boot of each direction of each machine that has a bandwidth. */
  portUse?(): readonly number[];
}

export interface SystemWatch {
  /** By the name under which they are called. */
  readonly parts: ReadonlyMap<string, WatchedPart>;
  /** Samples the slots and ports at the start and at the end of the measured period. */
  look(now: Micros): void;
  /** To be called once, at the end of the run. */
  finish(): Record<string, RunService>;
}

export function watchSystem(services: readonly ObservedService[], context: HealthContext, period: Period): SystemWatch {
  const logs = services.map((service) => service.health(context));
  const parts = new Map<string, WatchedPart>();
  for (const [
    i,
    { name, nodes, caches, lacksBandwidth, hadDiskBacklog, lacksCores = () => false, isCutOff = () => false },
  ] of services.entries()) {
    const allNodes = new Set(nodes);
    for (const log of logs[i])
      parts.set(log.name, {
        service: name,
        log,
        allNodes,
        caches,
        lacksCores,
        lacksBandwidth,
        hadDiskBacklog,
        isCutOff,
      });
  }
  const sample = () => services.map(({ slotUse, portUse }) => ({ slots: slotUse?.(), ports: portUse?.() }));
  let first: ReturnType<typeof sample> | undefined;
  let last: typeof first;
  return {
    parts,
    look(now) {
      first ??= sample();
      if (now >= period.end) last ??= sample();
    },
    finish() {
      for (const { log } of parts.values()) log.settle(period.end + 1);
      return Object.fromEntries(
        services.map(({ name, kind, calls }, i) => [
          name,
          {
            kind,
            calls,
            downShare: downShare(logs[i], period),
            ...slotUtilization(first?.[i].slots, last?.[i].slots),
            ...bandwidthUtilization(period, first?.[i].ports, last?.[i].ports),
          },
        ]),
      );
    },
  };
}

function downShare(logs: readonly HealthLog[], { start, end }: Period): number {
  let down = 0;
  for (const { conditions } of logs) {
    forEachCondition(conditions, start, end, ({ state }, length) => {
      if (state === 'down') down += length;
    });
  }
  return down === 0 ? 0 : down / (logs.length * (end - start));
}

function bandwidthUtilization(
  { start, end }: Period,
  first: readonly number[] = [],
  last: readonly number[] = [],
): Pick<RunService, 'bandwidthUtilization'> {
  if (last.length === 0) return {};
  const busiest = last.reduce((most, busy, port) => Math.max(most, busy - first[port]), 0);
  return { bandwidthUtilization: Math.min(1, busiest / (end - start)) };
}

function slotUtilization(first: SlotUse | undefined, last: SlotUse | undefined): Pick<RunService, 'slotUtilization'> {
  if (first === undefined || last === undefined || last.available <= first.available) return {};
  return { slotUtilization: Math.min(1, (last.taken - first.taken) / (last.available - first.available)) };
}
