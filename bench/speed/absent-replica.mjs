/**
 * `npm run bench -- absent-replica`: the live memory of a run in which one of three replicas is away for a day, beside the same run
 * with all replicas. Every write is simulated. Exits with 1 if the absence costs as much as a tenth of what keeping the missed writes would.
 */
import { execFileSync } from 'node:child_process';
import { parseScenario, runScenario } from '../../dist/index.js';

/** By the first sample. */
const WRITES = 0.75 * 86_400;
/** A lower bound for an entry, its command and its session stamp. */
const BYTES_PER_KEPT_WRITE = 200;
/** Short logs keep the cycle of compactions out of the measurement. Rare heartbeats save time. */
const SHORT_LOG = 'snapshotEvery: 500, logKept: 500';
const OF_CONSENSUS =
  'options: {snapshotEvery: 500, snapshotKeep: 500, heartbeatInterval: 5s, electionTimeout: 20s..40s}';
const STORES = {
  raft: `kind: replicated-store, consensus: raft, ${OF_CONSENSUS}`,
  'multi-paxos': `kind: replicated-store, consensus: multi-paxos, ${OF_CONSENSUS}`,
  'primary-backup': `kind: replicated-store, replication: primary-backup, options: {${SHORT_LOG}}`,
  chain: `kind: replicated-store, replication: chain, options: {${SHORT_LOG}}`,
  quorum: 'kind: replicated-store, replication: quorum, options: {compactEvery: 500}',
  epaxos: `kind: replicated-store, replication: epaxos, options: {${SHORT_LOG}, heartbeatInterval: 5s, recoveryTimeout: 20s..40s}`,
  sharded: `kind: sharded-store, ranges: 1, ${OF_CONSENSUS}`,
};

function liveBytes() {
  globalThis.gc();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/** The median of nine samples late in the day. Single samples differ by 2 MB, since observers work in batches. */
function lateMemory(store, faults) {
  const text = `name: absent replica
duration: 1d
warmup: 2min
topology: {nodes: 3}
services: {store: {${store}}}
clients: {users: {target: store, arrivals: {constant: 1/s}, mix: {write: 100%}, keys: {uniform: 100}}}
faults: [${faults}]`;
  const parsed = parseScenario({ name: 'absent-replica.yaml', text, sha256: '' }, { force: true });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  const samples = [];
  const onProgress = (share) => {
    if (share >= 0.75 + 0.03 * samples.length) samples.push(liveBytes());
    return true;
  };
  runScenario(parsed.scenario, 1, { skip: false, onProgress });
  return samples.sort((a, b) => a - b)[4];
}

/** Compiled code can keep an earlier run alive for a while. */
const memoryInOwnProcess = (...args) =>
  Number(execFileSync(process.execPath, ['--expose-gc', '--no-flush-bytecode', import.meta.filename, ...args]));

function compareAll() {
  console.log('Live megabytes late in the day');
  for (const [name, store] of Object.entries(STORES)) {
    const healthy = memoryInOwnProcess(store, '');
    const absent = memoryInOwnProcess(store, '{crash: n3, at: 0s}');
    console.log(
      `${name.padEnd(16)}${(healthy / 1e6).toFixed(1)} with all replicas, ${(absent / 1e6).toFixed(1)} without one`,
    );
    if (!(absent - healthy < (WRITES * BYTES_PER_KEPT_WRITE) / 10)) process.exitCode = 1;
  }
}

if (process.argv.length === 4) console.log(String(lateMemory(...process.argv.slice(2))));
else compareAll();
