/** Counts and reports the requests that had not ended when a run with `timeout: none` stopped waiting for them. */
import { SECOND, toSeconds } from '../core/time.ts';
import { formatCount, formatDuration } from '../core/units/format-quantity.ts';
import { UNANSWERED } from '../engine/measure/measured-requests.ts';
import type { RunResult } from '../engine/measure/result.ts';
import type { Simulation } from './build-simulation.ts';

/** What replaces or joins the parts of a measured run. */
export function neverAnsweredIn(
  { scenario, kernel, end }: Simulation,
  { errors, timeouts = {} }: Pick<RunResult, 'errors' | 'timeouts'>,
): Pick<RunResult, 'neverAnswered' | 'timeouts'> {
  const requests = errors[UNANSWERED];
  const hasWaited = kernel.now > end && scenario.clients.some(({ timeout }) => timeout === Infinity);
  if (!hasWaited || requests === undefined) return {};
  const waitedSeconds = toSeconds(kernel.now - end);
  // An operation has no wait of its own if none of its requests timed out.
  const bounds = Object.entries(timeouts).map(([name, own]) => [
    name,
    { ...own, waitedSeconds: Math.min(own.waitedSeconds || Infinity, waitedSeconds) },
  ]);
  return { neverAnswered: { requests, waitedSeconds }, timeouts: Object.fromEntries(bounds) };
}

/** At most one sentence, without a full stop. */
export function neverAnsweredWarnings(runs: readonly Pick<RunResult, 'neverAnswered'>[]): string[] {
  const counts = runs.flatMap(({ neverAnswered }) => neverAnswered ?? []);
  if (counts.length === 0) return [];
  const requests = counts.reduce((sum, each) => sum + each.requests, 0);
  const waited = formatDuration(SECOND * Math.floor(Math.min(...counts.map(({ waitedSeconds }) => waitedSeconds))));
  const where = runs.length === 1 ? '' : ` in ${counts.length} of ${runs.length} runs`;
  const [subject, verb] = requests === 1 ? ['request', 'counts'] : ['requests', 'count'];
  return [
    `${formatCount(requests)} ${subject}${where} still had no answer ${waited} after the measured period, and ${verb} as lost; ` +
      'with timeout: none a client waits for ever',
  ];
}
