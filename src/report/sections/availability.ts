/** Which clients, users and zones were affected. The first screen has the availabilities by time and by request. */

import { withoutTotal } from '../../engine/measure/latency-totals.ts';
import type { Result, Summary } from '../../engine/measure/result.ts';
import { downtimeBasis } from '../downtime-basis.ts';
import { formatAvailability, formatInterval } from '../format.ts';
import { downtimeSentence } from '../messages.ts';
import { probeSentences } from '../probe-messages.ts';
import { type Medium, note, type ReportBlock, type ReportSection, tableOf } from '../table.ts';

/** Shown if several clients or operations share the losses. An estimate has a table of its own, with intervals. */
function clientTable(result: Result, medium: Medium): ReportBlock {
  const { latency, system, estimate } = result.summary;
  const probes = system?.clients.filter(({ probe }) => probe).map(({ name }) => name) ?? [];
  const rows = Object.entries(latency)
    .filter(([client]) => !probes.includes(client))
    .flatMap(([client, operations]) =>
      withoutTotal(operations).map(([operation, { count, unanswered = 0 }]) => ({
        name: `${client} ${operation}`,
        all: count + unanswered,
        lost: unanswered,
      })),
    )
    .filter(({ all }) => all > 0);
  if (estimate !== undefined || rows.length < 2 || rows.every(({ lost }) => lost === 0)) return undefined;
  const { title, count } = downtimeBasis(result);
  return tableOf(medium, rows, [
    [null, 'client and operation', ({ name }) => name],
    [null, 'availability', ({ all, lost }) => formatAvailability(1 - lost / all)],
    [null, title('failed requests'), ({ lost }) => count(lost)],
  ]);
}

function userSentence({ availability: { userUptime } }: Summary): string | undefined {
  if (userUptime === undefined || userUptime.mean === 1) return undefined;
  const { mean, corrected } = userUptime;
  const value = corrected === undefined ? formatAvailability(mean) : `${formatAvailability(corrected.mean)}, corrected`;
  return `Availability by user: ${value} (95 % interval: ${formatInterval(userUptime)}).`;
}

export const availabilitySection: ReportSection = {
  heading: 'Availability',
  topic: 'Availability',
  blocks: (result, medium) => [
    clientTable(result, medium),
    note(userSentence(result.summary)),
    note(downtimeSentence(result)),
    ...probeSentences(result).map((text) => note(text)),
  ],
};
