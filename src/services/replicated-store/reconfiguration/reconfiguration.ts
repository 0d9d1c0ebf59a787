/** From the machines that a store runs on to those that it is to run on: plain data. */

export const RECONFIGURATION_ORDERS = {
  'learner-first':
    'one at a time, a new replica follows without a vote until it has caught up, then an old one leaves; who leads leaves last, after handing over; it waits where the store would bear fewer failures than it is made for',
  'remove-first':
    'one at a time, an old replica is switched off and removed, then a new one gets a vote, whatever it has by then',
  'at-once': 'all new replicas get their votes together, whatever they have by then, and the old ones are switched off',
} as const;

export type ReconfigurationOrder = keyof typeof RECONFIGURATION_ORDERS;
