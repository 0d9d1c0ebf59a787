/**
 * `npm run validate -- etcd-catch-up`: `scenarios/validation/etcd-catch-up.yaml` with a real etcd on 127.0.0.1, three times.
 *
 * Exits with 0 if the simulation agrees or etcd is not installed (which it says), with 1 if it does not, with 3 if a trial is void, and
 * with 130 on Ctrl-C.
 */
import { request } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePorts, HOST, Sandbox, signalTree } from '../../real/processes.ts';
import { startEtcd, startEtcdMember, statusOf } from '../../real/stores/etcd.ts';
import { openLink, sharedBandwidth } from '../../real/stores/link.ts';
import { MEMBERS } from '../../real/stores/real-store.ts';
import { versionOf } from './member.ts';
import { type CatchUp, disagreements, LAG_MAX, simulateCatchUp, TIMES } from './simulate-catch-up.ts';

const TRIALS = 3;
const BYTES_PER_SECOND = 1e6;
const POLL_MS = 250;
const LOADER = { from: 1, to: 11, perSecond: 42, bytes: 100_000, keys: Infinity, timeoutMs: 25_000 };
const USERS = { from: 0, to: TIMES.end, perSecond: 200, bytes: 100, keys: 1000, timeoutMs: 5000 };

/** The seconds since the start of a trial. */
type Clock = () => number;
const sleepUntil = (now: Clock, seconds: number): Promise<void> => sleep(Math.max(0, 1000 * (seconds - now())));

/** `fetch` would take more CPU time than etcd does. */
const put = (port: number, body: object, timeoutMs: number): Promise<void> =>
  new Promise((resolve, reject) => {
    request(
      { host: HOST, port, path: '/v3/kv/put', method: 'POST', signal: AbortSignal.timeout(timeoutMs) },
      (response) => {
        response.resume().on('end', response.statusCode === 200 ? resolve : reject);
      },
    )
      .on('error', reject)
      .end(JSON.stringify(body));
  });

/** Writes at a constant rate, without waiting for answers. Returns the times of the writes that failed. */
async function write(
  port: number,
  now: Clock,
  { from, to, perSecond, bytes, keys, timeoutMs }: typeof USERS,
): Promise<number[]> {
  const value = btoa('v'.repeat(bytes));
  const failed: number[] = [];
  const writes: Promise<unknown>[] = [];
  for (let i = 0; i < (to - from) * perSecond; i++) {
    const at = from + i / perSecond;
    if (at > now()) await sleepUntil(now, at);
    writes.push(put(port, { key: btoa(`${bytes}/${i % keys}`), value }, timeoutMs).catch(() => failed.push(at)));
  }
  await Promise.all(writes);
  return failed;
}

async function secondsToCatchUp(leader: number, follower: number, now: Clock): Promise<number> {
  const applied = (port: number): Promise<number> =>
    statusOf(port).then(
      ({ raftAppliedIndex }) => Number(raftAppliedIndex),
      () => Number.NaN,
    );
  for (; now() < TIMES.end; await sleep(POLL_MS))
    if ((await applied(follower)) >= (await applied(leader)) - LAG_MAX) return now() - TIMES.returns;
  return Infinity;
}

async function snapshotsSent(port: number): Promise<number> {
  const metrics = await (await fetch(`http://${HOST}:${port}/metrics`)).text();
  return [...metrics.matchAll(/^etcd_network_snapshot_send_success\S* (\d+)/gm)].reduce(
    (sum, [, count]) => sum + Number(count),
    0,
  );
}

async function runTrial(sandbox: Sandbox): Promise<CatchUp> {
  const [clients, peers] = [await freePorts(MEMBERS), await freePorts(MEMBERS)];
  const links = await Promise.all(peers.map((port) => openLink(sandbox, port)));
  const ports = clients.map((client, i) => ({ client, peer: peers[i], advertised: links[i].port }));
  // A busy host must not cause an election.
  const children = await startEtcd(sandbox, ports, 'snapshot-count: 1000\npre-vote: true\nelection-timeout: 5000');
  const statuses = await Promise.all(clients.map(statusOf));
  const leader = statuses.findIndex((status) => status.leader === status.header.member_id);
  const [other, follower] = [(leader + 1) % MEMBERS, (leader + 2) % MEMBERS];
  // The follower gets snapshots on connections that it accepts, and entries on those that it opens, which name its address.
  const bandwidth = sharedBandwidth(BYTES_PER_SECOND);
  links[follower].limit('to-server', bandwidth);
  for (const peer of [leader, other]) links[peer].limit('to-client', bandwidth, `${HOST}:${links[follower].port}`);

  const start = performance.now();
  const now: Clock = () => (performance.now() - start) / 1000;
  signalTree(children[follower], 'SIGKILL');
  const loads = Promise.all([LOADER, USERS].map((load) => write(clients[leader], now, load)));
  await sleepUntil(now, TIMES.returns);
  startEtcdMember(sandbox, follower);
  const seconds = secondsToCatchUp(clients[leader], clients[follower], now);
  await sleepUntil(now, TIMES.otherKilled);
  if ((await statusOf(clients[leader])).raftTerm !== statuses[leader].raftTerm) throw new Error('the leader changed');
  signalTree(children[other], 'SIGKILL');
  const [unloaded, failed] = await loads;
  if (unloaded.length > 0) throw new Error('the state was not loaded in time');
  return {
    snapshots: await snapshotsSent(clients[leader]),
    seconds: await seconds,
    failedWrites: failed.filter((at) => at >= TIMES.otherKilled).length,
  };
}

function print(name: string, { snapshots, seconds, failedWrites }: CatchUp): void {
  process.stdout.write(
    `${name}: { snapshots: ${snapshots}, seconds: ${seconds.toFixed(1)}, failedWrites: ${failedWrites} }\n`,
  );
}

async function main(): Promise<number> {
  const version = versionOf('etcd');
  if (version === undefined) {
    process.stdout.write('SKIPPED: etcd does not run (on Debian: apt-get install etcd-server)\n');
    return 0;
  }
  const trials: CatchUp[] = [];
  for (let i = 0; i < TRIALS; i++) {
    const sandbox = new Sandbox();
    try {
      trials.push(await runTrial(sandbox));
    } catch (error) {
      process.stderr.write(`void trial: ${(error as Error).message}\n`);
      return 3;
    } finally {
      sandbox.close();
    }
    print(`etcd ${version}`, trials[i]);
  }
  const simulated = simulateCatchUp(1);
  const missed = disagreements(simulated, trials);
  print('simulated', simulated);
  process.stdout.write(missed.length === 0 ? 'pass\n' : `FAIL: ${missed.join(', ')}\n`);
  return missed.length === 0 ? 0 : 1;
}

// Sandboxes close at the exit.
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(130));
process.exitCode = await main();
