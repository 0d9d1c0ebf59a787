/** Members of etcd, which reach each other through links. The driver has all members as its endpoints. */
import type { ChildProcess } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePorts, HOST, type Sandbox, signalTree, until } from '../processes.ts';
import { CLIENTV3 } from './driver.ts';
import { openLink } from './link.ts';
import { MEMBERS, type RealProduct } from './real-store.ts';

const url = (port: number): string => `http://${HOST}:${port}`;
const base64 = (text: string): string => Buffer.from(text).toString('base64');

export async function post<T>(port: number, path: string, body: object, timeoutMs = 1000): Promise<T> {
  const signal = AbortSignal.timeout(Math.ceil(timeoutMs));
  const response = await fetch(`${url(port)}${path}`, { method: 'POST', body: JSON.stringify(body), signal });
  const text = await response.text();
  if (!response.ok) throw new Error(text);
  return (text.startsWith('{') ? JSON.parse(text) : text) as T;
}

interface Status {
  readonly header: { readonly member_id: string };
  readonly leader?: string;
  readonly raftTerm: string;
  readonly raftAppliedIndex: string;
}

export const statusOf = (port: number): Promise<Status> => post(port, '/v3/maintenance/status', {});

export interface EtcdPorts {
  readonly client: number;
  readonly peer: number;
  readonly advertised: number;
}

const fileOf = ({ folder }: Sandbox, member: number): string => join(folder, `etcd${member}.yaml`);

/** Starts a member whose file `startEtcd` has written. */
export const startEtcdMember = (sandbox: Sandbox, member: number): ChildProcess =>
  sandbox.start(`etcd${member}`, 'etcd', ['--config-file', fileOf(sandbox, member)]);

export async function startEtcd(
  sandbox: Sandbox,
  members: readonly EtcdPorts[],
  configuration = '',
): Promise<ChildProcess[]> {
  const children = members.map(({ client, peer, advertised }, i) => {
    const own = {
      name: `m${i}`,
      'data-dir': join(sandbox.folder, `etcd${i}`),
      'listen-client-urls': url(client),
      'advertise-client-urls': url(client),
      'listen-peer-urls': url(peer),
      'initial-advertise-peer-urls': url(advertised),
      'initial-cluster': members.map((member, j) => `m${j}=${url(member.advertised)}`).join(','),
      'enable-grpc-gateway': true,
    };
    writeFileSync(
      fileOf(sandbox, i),
      [configuration, ...Object.entries(own).map((entry) => entry.join(': ')), ''].join('\n'),
    );
    return startEtcdMember(sandbox, i);
  });
  for (const { client } of members) await until('etcd', async () => (await statusOf(client)).leader !== undefined);
  return children;
}

/** strace delays the system calls. When it ends, they go on. Rejects if it could not attach to the process. */
async function stallSyncs(sandbox: Sandbox, { pid }: ChildProcess, ms: number): Promise<void> {
  const calls = 'fsync,fdatasync';
  const words = ['-f', '-e', `trace=${calls}`, '-e', `inject=${calls}:delay_enter=${1000 * ms}`, '-p', String(pid)];
  const tracer = sandbox.start('strace', 'strace', words).on('error', () => {});
  await sleep(ms);
  if (tracer.pid === undefined || tracer.exitCode !== null) throw new Error('strace is missing, or may not trace etcd');
  tracer.kill('SIGTERM');
}

export const etcd: RealProduct = {
  program: { command: 'etcd', versionArguments: ['--version'], packages: 'etcd-server strace' },
  driver: CLIENTV3,
  async start(sandbox, configuration) {
    const [clients, peerPorts] = [await freePorts(MEMBERS), await freePorts(MEMBERS)];
    const peers = await Promise.all(peerPorts.map((port) => openLink(sandbox, port)));
    const fronts = await Promise.all(clients.map((port) => openLink(sandbox, port)));
    const ports = clients.map((client, i) => ({ client, peer: peerPorts[i], advertised: peers[i].port }));
    const children = await startEtcd(sandbox, ports, configuration);
    for (const [i, child] of children.entries()) child.once('exit', () => fronts[i].refuse());
    const ids = await Promise.all(clients.map(async (port) => (await statusOf(port)).header.member_id));
    const leads = async (port: number, member: number): Promise<number> => {
      if ((await statusOf(port)).leader !== ids[member]) throw new Error('a follower');
      return member;
    };
    const impairPeers = (member: number, ms: number): void => {
      // A member names its own address in the header of each connection that it opens.
      const address = url(peers[member].port);
      for (const [i, link] of peers.entries()) link.impair(ms, (head) => i === member || head.includes(address));
    };
    return {
      addresses: fronts.map(({ port }) => url(port)),
      locate: () => Promise.any(clients.map(leads)),
      async written(member) {
        const range = { key: base64('w'), range_end: base64('x') };
        const { kvs } = await post<{ kvs: { key: string }[] }>(clients[member], '/v3/kv/range', range, 5000);
        return kvs.map(({ key }) => Number(Buffer.from(key, 'base64').toString().slice(1)));
      },
      signal: (member, signal) => signalTree(children[member], signal),
      impairPeers,
      impairAll(member, ms) {
        impairPeers(member, ms);
        fronts[member].impair(ms);
      },
      stallDisk: (member, ms) => stallSyncs(sandbox, children[member], ms),
      switchOver: (member) =>
        post(clients[member], '/v3/maintenance/transfer-leadership', { targetID: ids[(member + 1) % MEMBERS] }, 5000),
    };
  },
};
