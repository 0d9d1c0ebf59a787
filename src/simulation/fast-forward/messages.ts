/** What users read about the fast-forward. Each reason is a clause that follows "because". */

/** Why a scenario cannot be fast-forwarded at all. */
export const obstacles = {
  switchedOff: 'the scenario sets fastForward: never',
  kind: (service: string, kind: string) => `${service} is a ${kind}, and that kind has no fast-forward`,
  scripted: (client: string) => `${client} follows a script`,
  closedLoop: (client: string) => `${client} is a closed loop that calls a store directly`,
  arrivals: (client: string, kind: string) => `${client} has ${kind} arrivals, which have no steady rate`,
  noClients: 'the scenario has no clients',
  history: 'the linearizability check needs every operation',
} as const;

/** Why time is simulated in full during a run that is fast-forwarded. */
export const reasons = {
  disturbance: 'a fault, repair or planned change was in progress',
  sampling: 'the regime and load had no sufficient sample yet',
  failures: 'the error rate had to be measured',
  saturated: (service: string, resource: string) => `the ${resource} of ${service} were near saturation`,
  amplifies: (service: string) => `retries of timed-out requests could tip ${service} into overload`,
  backlog: (service: string) => `the queues of ${service} were growing or draining`,
} as const;
