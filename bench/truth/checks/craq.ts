/**
 * CRAQ: every link of a chain answers reads, so that a chain that is longer answers more of them.
 *
 * Source: Terrace and Freedman, "Object Storage on CRAQ", ATC '09, measured on machines: 3, 5 and 7 less the 3 to 3.5 % that
 * machines lose and a simulated chain does not, which is what the tolerance is for.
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
  figures: SPEED_UPS.map(({ links, expected }) => ({
    quantity: `${links} replicas`,
    expected,
    tolerance: { kind: 'relative', by: 0.04 },
  })),
  trials: { full: 100_000, short: 10_000 },
  simulate: (reads) =>
    SPEED_UPS.map(({ links }) => ({
      value: readsPerSecond('craq', links, true, reads) / readsPerSecond('chain', links, false, reads),
    })),
};
