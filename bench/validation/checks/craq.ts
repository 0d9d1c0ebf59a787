/**
 * CRAQ: every link of a chain answers reads, so that a chain that is longer answers more of them.
 *
 * Source: Terrace and Freedman, "Object Storage on CRAQ", ATC '09, measured on machines. The tolerance is the precision of
 * three digits plus three standard errors of 100,000 reads.
 */
import { randomStream } from '../../../src/core/random/random-stream.ts';
import { MILLISECOND } from '../../../src/core/time.ts';
import { bareReplicas } from '../bare-replicas.ts';
import type { Check } from '../check.ts';
import { throughput } from '../closed-loop.ts';

const [MESSAGE, READ] = [MILLISECOND, 5 * MILLISECOND];
/** Enough to keep every link busy, though each asks any of them. */
const CLIENTS_PER_LINK = 100;
const SPEED_UPS = [
  { links: 3, expected: 2.91 },
  { links: 5, expected: 4.84 },
  { links: 7, expected: 6.76 },
];

/** Of a saturated chain. `anywhere`: clients ask any link, and not the tail. */
function readsPerSecond(scheme: string, links: number, anywhere: boolean, reads: number): number {
  const replicas = bareReplicas(scheme, { failureTimeout: 1e15 }, links, {
    delayOf: () => MESSAGE,
    workOf: (received) => ('command' in received ? READ : 0),
  });
  replicas.drain();
  const random = randomStream(1, `${scheme}/${links}`);
  return throughput(replicas, { clients: links * CLIENTS_PER_LINK, requests: reads, wire: MESSAGE }, () => ({
    replica: anywhere ? Math.floor(random() * links) : links - 1,
    command: { op: 'read', key: 'k' },
  }));
}

export const craqReads: Check = {
  name: 'chains/craq-reads',
  title: 'Read throughput of CRAQ, relative to a chain that reads from its tail',
  source: 'Terrace & Freedman 2009, §6',
  exercised: 'CRAQ and chain replication, saturated with reads',
  nullModel: 'only the tail answers reads',
  figures: SPEED_UPS.map(({ links, expected }) => ({
    quantity: `${links} replicas`,
    expected,
    nullValue: 1,
    tolerance: { kind: 'relative', by: 0.01 },
    knownMiss: {
      value: links,
      reason:
        'Simulated throughput grows in proportion to the replicas. The paper’s real machines stay 3 to 3.5 % below that.',
    },
  })),
  trials: { full: 100_000, short: 10_000 },
  simulate: (reads) =>
    SPEED_UPS.map(({ links }) => ({
      value: readsPerSecond('craq', links, true, reads) / readsPerSecond('chain', links, false, reads),
    })),
};
