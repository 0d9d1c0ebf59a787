/** The names of failure states, as clauses: "The runs did not visit the state in which …". */
export const stateNames = {
  noQuorum: (service: string) => `${service} has no quorum`,
  tooFewReplicas: (service: string) => `${service} has too few replicas`,
  noFailover: (service: string) => `${service} has too few replicas to replace its leader`,
  allDown: (service: string) => `every server of ${service} is down`,
  overloaded: (service: string) => `${service} has too few servers for its load`,
  cutOff: (service: string) => `callers are cut off from ${service}`,
  faultActive: (fault: string) => `the fault ${fault} is active`,
} as const;
