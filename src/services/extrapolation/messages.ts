/** Why a service needs its requests simulated. Each is a clause that follows "because". */
export const fastForwardMessages = {
  notConverged: (service: string) => `${service} is electing a leader, catching up or without a quorum`,
  missingWrites: (service: string) => `a replica of ${service} was down, and had to miss real writes`,
  ejecting: (service: string) => `callers of ${service} eject servers or open their circuit breakers`,
} as const;
