/** The use of a disk over time, while writes queue for it. */
import { expect, it } from 'vitest';
import { runText } from './run-text.ts';

const WRITES = Array.from({ length: 100 }, (_, i) => `{at: ${1000 + 10 * i}ms, write: key-${i}}`);

/** 30 MB arrive between 1 s and 2 s, at a disk that writes 5 MB/s. */
function busySeconds(faults: string): number {
  const { run } = runText(`duration: 10s
topology: {nodes: 1, node: {disk: {bandwidth: 5MB/s}}}
services: {db: {kind: replicated-store, consensus: raft}}
clients:
  users:
    target: db
    operations: [${WRITES}]
    valueSize: 300kB
    timeout: 1min
    retry: none
faults: [${faults}]`);
  const [{ use }] = run.overview!.services[0].rows;
  return use!.reduce((sum: number, share) => sum + (share ?? 0), 0) * (10 / use!.length);
}

it.each([
  ['', 6],
  ['{crash: n1, at: 4s, for: 1s}', 3],
  // The disk writes a tenth as much in the first two seconds.
  ['{slow-disk: n1, factor: 10, at: 1s, for: 2s}', 7.8],
])('is busy until its backlog is gone, with the faults [%s]', (faults, seconds) => {
  expect(busySeconds(faults)).toBeCloseTo(seconds, 0);
});
