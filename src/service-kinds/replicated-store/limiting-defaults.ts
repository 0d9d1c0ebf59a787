/** The default that limits a replica. It applies to every kind with the key `queueLimit`. */

import { DEFAULTS } from '../../scenario/defaults.ts';
import type { LimitingDefault } from '../../simulation/defaults/limiting-default.ts';

export const replicaQueueLimit: LimitingDefault = {
  name: 'queue limit',
  counter: 'requests lost to overload',
  alternative: 'none',
  counts({ lostRequests = [], system }) {
    const counts = new Map<string, number>();
    for (const { service, cause, count } of lostRequests) {
      const hasSlots = system?.services[service]?.slotUtilization !== undefined;
      if (cause === 'overload' && !hasSlots) counts.set(service, (counts.get(service) ?? 0) + count);
    }
    return Object.fromEntries(counts);
  },
  keys: (service) => [{ path: `services.${service}.queueLimit`, value: DEFAULTS.queueLimit.text }],
};
