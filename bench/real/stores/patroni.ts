/** Three members of Patroni with PostgreSQL, and one etcd. All traffic between them passes through links. The driver has all members as its hosts. */
import { execFileSync } from 'node:child_process';
import { chownSync, existsSync, readdirSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { freePorts, HOST, linesOf, type Sandbox, signalAll, signalTree, treeOf, until } from '../processes.ts';
import { PGX } from './driver.ts';
import { post, startEtcd } from './etcd.ts';
import { openLink } from './link.ts';
import { MEMBERS, type RealProduct, type RealStore } from './real-store.ts';

const DEBIAN_POSTGRES = '/usr/lib/postgresql';
const address = (port: number): string => `${HOST}:${port}`;

/** Debian keeps the programs of the server off the path. Elsewhere, the folder is empty and the path is searched. */
const programFolder = (): string =>
  existsSync(DEBIAN_POSTGRES) ? join(DEBIAN_POSTGRES, readdirSync(DEBIAN_POSTGRES).at(-1)!, 'bin') : '';

export const connectionString = (ports: readonly number[]): string =>
  `postgres://postgres@${ports.map(address).join(',')}/postgres`;

/** The rows of a query with one column. */
const query = (port: number, sql: string): Promise<string[]> =>
  linesOf(join(programFolder(), 'psql'), ['-XAt', '-c', sql, connectionString([port])]);

/** PostgreSQL refuses to run as root. */
function unprivilegedUser(): { uid: number; gid: number } | undefined {
  if (process.getuid?.() !== 0) return undefined;
  const [uid, gid] = ['-u', '-g'].map((flag) => Number(execFileSync('id', [flag, 'postgres'])));
  return { uid, gid };
}

/** Patroni detaches its postmaster. The working directory shows that the id in the file is still that server's. */
function serverProcesses(data: string): number[] {
  try {
    const pid = Number.parseInt(readFileSync(join(data, 'postmaster.pid'), 'utf8'), 10);
    return pid > 0 && readlinkSync(`/proc/${pid}/cwd`) === data ? treeOf(pid) : [];
  } catch {
    return [];
  }
}

async function startMember(sandbox: Sandbox, name: string, configuration: string, etcdPort: number) {
  const [port, api] = await freePorts(2);
  const links = await Promise.all([port, api, etcdPort].map((target) => openLink(sandbox, target)));
  const data = join(sandbox.folder, name);
  const given = parse(configuration);
  const file = join(sandbox.folder, `${name}.yaml`);
  const own = {
    name,
    restapi: { listen: address(api), connect_address: address(links[1].port) },
    etcd3: { hosts: address(links[2].port), use_proxies: true },
    watchdog: { mode: 'off' },
    bootstrap: { ...given.bootstrap, initdb: ['no-sync', { auth: 'trust' }, { 'wal-segsize': '1' }] },
    postgresql: {
      listen: address(port),
      connect_address: address(links[0].port),
      data_dir: data,
      bin_dir: programFolder(),
      pgpass: `${data}.pgpass`,
      authentication: { superuser: { username: 'postgres' }, replication: { username: 'replicator' } },
      // With mmap, a killed server leaves no shared memory outside the sandbox.
      parameters: { unix_socket_directories: '', shared_buffers: '16MB', dynamic_shared_memory_type: 'mmap' },
      basebackup: ['no-sync', { checkpoint: 'fast' }],
    },
  };
  writeFileSync(file, stringify({ ...given, ...own }, { version: '1.1' }));
  sandbox.onClose(() => signalAll(serverProcesses(data), 'SIGKILL'));
  const env = { PATH: process.env.PATH, HOME: sandbox.folder };
  const agent = sandbox.start(name, 'patroni', [file], { env, ...unprivilegedUser() });
  return { name, port, api, agent, data, links, ask: (sql: string) => query(port, sql) };
}

export interface PatroniCluster extends RealStore {
  /** Of each member: the ports of PostgreSQL and of the REST API. */
  readonly ports: readonly { readonly port: number; readonly api: number }[];
}

export const patroni = {
  program: {
    command: 'patroni',
    versionArguments: ['--version'],
    packages: 'patroni postgresql etcd-server python3-etcd',
  },
  driver: PGX,
  async start(sandbox, configuration): Promise<PatroniCluster> {
    const user = unprivilegedUser();
    if (user !== undefined) chownSync(sandbox.folder, user.uid, user.gid);
    const [client, peer] = await freePorts(2);
    await startEtcd(sandbox, [{ client, peer, advertised: peer }]);
    const members = [await startMember(sandbox, 'm0', configuration, client)];
    const [{ ask }] = members;
    await until(
      'the primary',
      async () => (await ask("SELECT 1 FROM pg_roles WHERE rolname = 'replicator'")).length > 0,
    );
    await ask('CREATE TABLE writes (id int)');
    for (let i = 1; i < MEMBERS; i++) members.push(await startMember(sandbox, `m${i}`, configuration, client));
    const streaming = "SELECT 1 FROM pg_stat_replication WHERE state = 'streaming' AND application_name LIKE 'm_'";
    await until('the standbys', async () => (await ask(streaming)).length === MEMBERS - 1);
    const leads = async (member: number): Promise<number> => {
      if ((await members[member].ask('SELECT pg_is_in_recovery()'))[0] !== 'f') throw new Error('a standby');
      return member;
    };
    return {
      ports: members,
      addresses: [`${connectionString(members.map(({ port }) => port))}?target_session_attrs=read-write`],
      locate: () => Promise.any(members.map((_, member) => leads(member))),
      written: async (member) => (await members[member].ask('SELECT id FROM writes')).map(Number),
      signal(member, signal, scope) {
        const { agent, data } = members[member];
        // On SIGTERM, Patroni stops its server itself.
        if (signal === 'SIGTERM') return void agent.kill(signal);
        if (scope === 'machine') signalTree(agent, signal);
        signalAll(serverProcesses(data), signal);
      },
      impairPeers: (member, ms) => members[member].links.map((link) => link.impair(ms)),
      switchOver: (member) => post(members[member].api, '/switchover', { leader: members[member].name }, 30_000),
    };
  },
} satisfies RealProduct;
