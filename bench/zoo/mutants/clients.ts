/** Mistakes in the client library that only a restart of the client exposes. */
import type { Mutant } from '../mutant.ts';

const IDENTITY = 'algorithms/client-library/client-identity.ts';
const LIBRARY = 'algorithms/client-library/session-client.ts';

export const clients: readonly Mutant[] = [
  {
    id: 'CL1',
    protocol: 'raft',
    wrong: 'a restarted client keeps its id, and numbers its sessions and writes from the start again',
    source: 'Ongaro, dissertation, §6.3: a client registers to get a new id',
    properties: ['linearizability'],
    pattern: 'write, restart the client, write, read',
    decisions: 4,
    patches: [{ file: IDENTITY, find: 'if (!environment.incarnation) return', replace: 'if (next > 0) return' }],
  },
  {
    id: 'CL2',
    protocol: 'raft',
    wrong: 'a client matches replies to calls by a serial number that starts from 1 in each incarnation',
    source: 'devised here; see: a reply may arrive after the restart',
    properties: ['linearizability'],
    pattern: 'the reply to a read is delayed, another client writes, the first client restarts and reads',
    decisions: 5,
    patches: [
      {
        file: LIBRARY,
        find: 'operation: id, attempt: attempts',
        replace: 'operation: (id - this.environment.self) / SERIAL_UNIT, attempt: attempts',
      },
      {
        file: LIBRARY,
        find: 'this.inFlight.get(id);',
        replace: 'this.inFlight.get(id * SERIAL_UNIT + this.environment.self);',
      },
    ],
  },
];
