/**
 * How many machines of a service may be out at a time, whatever the reason. Those that have failed by themselves, that are
 * being released to or have not caught up count as well. A machine is never held up by what is wrong with itself: the work
 * on it may be the cure. Nor is one whose server has not worked for long, whatever else is out: nothing is lost with it
 * (kubernetes#72320).
 */

import { shareOf } from '../../core/maths/share-of.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { ServerAmount } from '../pool/releases/release.ts';

/** A service as a disruption budget sees it. */
export interface Disrupted {
  readonly name: string;
  readonly nodes: readonly NodeId[];
  isWell(node: NodeId): boolean;
  /** Nobody would miss it there, nor soon. Absent: nowhere. */
  isHopeless?(node: NodeId): boolean;
  /** Takes note of how things are. */
  look?(): void;
}

export interface DisruptionBudget {
  /** Takes note of how things are; before each round of questions. */
  look(): void;
  /** The service that does not work there as it should; undefined for none. */
  ailing(node: NodeId): string | undefined;
  /** What keeps a machine from being taken out of service; undefined for nothing. `isOut`: somebody works on it. */
  obstacle(
    node: NodeId,
    isOut: (node: NodeId) => boolean,
  ): { readonly service: string; readonly out: NodeId } | undefined;
}

export const allowedOut = (unavailable: ServerAmount, machines: number): number =>
  'share' in unavailable ? Math.ceil(shareOf(unavailable.share, machines)) : unavailable.value;

export function createDisruptionBudget(unavailable: ServerAmount, services: readonly Disrupted[]): DisruptionBudget {
  return {
    look() {
      for (const service of services) service.look?.();
    },
    ailing: (node) => services.find(({ nodes, isWell }) => nodes.includes(node) && !isWell(node))?.name,
    obstacle(node, isOut) {
      for (const { name, nodes, isWell, isHopeless } of services) {
        if (!nodes.includes(node) || isHopeless?.(node) === true) continue;
        const out = nodes.filter((other) => other !== node && (isOut(other) || !isWell(other)));
        if (out.length >= allowedOut(unavailable, nodes.length)) return { service: name, out: out[0] };
      }
      return undefined;
    },
  };
}
