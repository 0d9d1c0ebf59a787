/** Warns about releases that will not behave as their author probably expects. */
import { formatShare } from '../../../core/units/format-quantity.ts';
import { say } from '../../../scenario/problems/phrases.ts';
import type { Reporter } from '../../../scenario/problems/reporter.ts';
import { canarySize } from '../releases/canary-size.ts';
import type { PoolDraft } from './pool-shape.ts';

/** A canary that gets more than this multiple of its step's share is worth a warning. */
const INFLATED = 3;

const messages = {
  canaryOff: (share: number, updated: number, servers: number) =>
    say(
      'questionable',
      `a canary step of ${formatShare(share)} is ${updated} of ${servers} servers and gets ${formatShare(updated / servers)} of the requests`,
      { expected: 'more servers, or trafficRouting: true beside steps' },
    ),
  errorsUncounted: () =>
    say(
      'questionable',
      'a bad release answers with HTTP 500, which nginx does not count as a failure by default, so it ejects no server for it',
      { expected: '{nginx: {http500: true}}, as with proxy_next_upstream http_500' },
    ),
};

/** `servers`: how many the pool has at the start. */
export function checkReleases({ releases, outlierEjection }: PoolDraft, servers: number, reporter: Reporter): void {
  const isBad = releases.some(({ bad }) => bad !== undefined && bad.errors > 0);
  if (isBad && outlierEjection && 'maxFails' in outlierEjection.value && outlierEjection.value.http500 !== true) {
    reporter.warn(outlierEjection.node, messages.errorsUncounted());
  }
  for (const { strategy } of releases) {
    if (strategy?.value.kind !== 'canary' || strategy.value.trafficRouting === true || servers === 0) continue;
    const [{ share }] = strategy.value.steps;
    const { updated, kept } = canarySize(strategy.value, share, servers);
    if (updated === 0 || updated > INFLATED * share * (updated + kept)) {
      reporter.warn(strategy.node, messages.canaryOff(share, updated, updated + kept));
    }
  }
}
