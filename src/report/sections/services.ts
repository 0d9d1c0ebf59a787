/** The services of a system in a terminal. The page has them in its diagram. */

import { formatAvailability } from '../format.ts';
import { roughShare } from '../system/messages.ts';
import { named, note, type ReportSection, tableOf } from '../table.ts';

const SERVICES_MAX = 8;

const share = (value: number | undefined): string => (value === undefined ? '' : roughShare(value));

export const servicesSection: ReportSection = {
  heading: 'Services',
  blocks({ summary }, medium) {
    const services = named(summary.system?.services);
    if (services.filter(({ availability }) => availability !== undefined).length < 2) return [];
    // Where not all fit, those that lose the most are shown.
    if (services.length > SERVICES_MAX)
      services.sort((a, b) => b.downtimeShare - a.downtimeShare || b.lostShare - a.lostShare);
    const table = tableOf(
      medium,
      services,
      [
        ['Services', null, ({ name }) => name],
        [
          'availability',
          null,
          ({ availability }) => (availability === undefined ? '' : formatAvailability(availability)),
        ],
        ['CPU', null, ({ utilization }) => share(utilization)],
        ['slots', null, ({ slotUtilization }) => share(slotUtilization)],
        [summary.availability.time ? 'downtime' : null, null, ({ downtimeShare }) => share(downtimeShare)],
        ['failed requests', null, ({ lostShare }) => share(lostShare)],
      ],
      { nameWidth: 18, rowsMax: SERVICES_MAX },
    );
    return [table, note('A loss counts against the service that caused it, and not its callers.')];
  },
};
