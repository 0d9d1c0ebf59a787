/** Three Redis servers and three Sentinels. Replicas, Sentinels and the driver reach each server through a link. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts, HOST, linesOf, signalTree, until } from '../processes.ts';
import { REDIS_PY } from './driver.ts';
import { openLink } from './link.ts';
import { MEMBERS, type RealProduct } from './real-store.ts';

const ask = (port: number, command: string): Promise<string[]> =>
  linesOf('redis-cli', ['-e', '-h', HOST, '-p', String(port), ...command.split(' ')]);

/** The driver's first bytes on a connection are its first write. */
const isPeer = (head: string): boolean => !head.includes('SADD');

export const redisSentinel: RealProduct = {
  program: { command: 'redis-server', versionArguments: ['--version'], packages: 'redis-server' },
  driver: REDIS_PY,
  async start(sandbox, configuration) {
    const [ports, sentinelPorts] = [await freePorts(MEMBERS), await freePorts(MEMBERS)];
    const peers = await Promise.all(ports.map((port) => openLink(sandbox, port)));
    const lines = configuration.replace(/(sentinel monitor \S+) \S+ \d+/, `$1 ${HOST} ${peers[0].port}`).split('\n');
    const start = (name: string, flags: readonly string[], port: number, own: readonly string[]) => {
      const file = join(sandbox.folder, `${name}.conf`);
      writeFileSync(file, [`bind ${HOST}`, `port ${port}`, ...own, ''].join('\n'));
      return sandbox.start(name, 'redis-server', [file, ...flags]);
    };
    const servers = ports.map((port, i) =>
      start(`server${i}`, [], port, [
        ...lines.filter((line) => !line.startsWith('sentinel')),
        ...['save ""', `dbfilename ${i}.rdb`, 'repl-diskless-sync-delay 0', `replica-announce-port ${peers[i].port}`],
        i === 0 ? '' : `replicaof ${HOST} ${peers[0].port}`,
      ]),
    );
    for (const [i, server] of servers.entries()) server.once('exit', () => peers[i].refuse());
    await until('the replicas', async () => {
      const lines = await ask(ports[0], 'INFO replication');
      return lines.filter((line) => line.includes('state=online')).length === MEMBERS - 1;
    });
    const sentinelLines = lines.filter((line) => line.startsWith('sentinel'));
    for (const [i, port] of sentinelPorts.entries()) start(`sentinel${i}`, ['--sentinel'], port, sentinelLines);
    for (const port of sentinelPorts) {
      await until('the Sentinels', async () =>
        (await ask(port, 'INFO sentinel')).join().includes('slaves=2,sentinels=3'),
      );
    }
    return {
      addresses: sentinelPorts.map((port) => `${HOST}:${port}`),
      async locate() {
        const [, port] = await ask(sentinelPorts[0], 'SENTINEL get-master-addr-by-name db');
        return peers.findIndex((link) => link.port === Number(port));
      },
      written: async (member) => (await ask(ports[member], 'SMEMBERS writes')).map(Number),
      signal: (member, signal) => signalTree(servers[member], signal),
      impairPeers: (member, ms) => peers[member].impair(ms, isPeer),
      impairAll: (member, ms) => peers[member].impair(ms),
      async unlinkReplicas(member) {
        await ask(ports[member], 'ACL SETUSER default -psync -sync');
        await ask(ports[member], 'CLIENT KILL TYPE replica');
      },
      switchOver: () => ask(sentinelPorts[0], 'SENTINEL failover db'),
    };
  },
};
