/**
 * Instances that take turns from the same backend on march in step: they crowd onto a few backends while the others are idle. Real
 * proxies start at different times and drift apart, whereas all instances of a run start together.
 */
import type { BalancerEnvironment } from '../balancer.ts';

/** Instances that were spread over m backends load a part of n backends n / m times as much as the mean. */
const GROWTH_TOLERATED = 1.25;
/** Random arrivals spread the instances over this many further backends within a few rounds. */
const BACKENDS_TOLERATED = 4;

/**
 * Returns a function to call with the length of each new list. It says whether the instance must move to a random place in its round:
 * for the first list, and when the list has grown much. A pool's only instance never has to.
 */
export function watchLockstep({ instances = 1 }: BalancerEnvironment): (count: number) => boolean {
  /** The shortest list since the last move. */
  let shortest = 0;
  return (count) => {
    const isCrowded = shortest === 0 || count > GROWTH_TOLERATED * shortest + BACKENDS_TOLERATED;
    shortest = isCrowded ? count : Math.min(shortest, count);
    return isCrowded && instances > 1;
  };
}
