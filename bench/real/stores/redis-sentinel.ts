/** Three Redis servers and three Sentinels. Replicas and Sentinels reach each server through a link. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts, HOST, signalTree, until } from '../processes.ts';
import { openLink } from './link.ts';
import { MEMBERS, type RealProduct } from './real-store.ts';
import { poolOf, REDIS } from './wire.ts';

export const redisSentinel: RealProduct = {
  program: { command: 'redis-server', versionArguments: ['--version'], packages: 'redis-server' },
  async start(sandbox, configuration) {
    const [ports, sentinelPorts] = [await freePorts(MEMBERS), await freePorts(MEMBERS)];
    const peers = await Promise.all(ports.map((port) => openLink(sandbox, port)));
    const fronts = await Promise.all(ports.map((port) => openLink(sandbox, port)));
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
    const ask = fronts.map(({ port }) => poolOf(sandbox, REDIS, port));
    await until(
      'the replicas',
      async () => (await ask[0]('INFO replication'))[0].split('state=online').length === MEMBERS,
    );
    const sentinelLines = lines.filter((line) => line.startsWith('sentinel'));
    const sentinels = sentinelPorts.map((port, i) => {
      start(`sentinel${i}`, ['--sentinel'], port, sentinelLines);
      return poolOf(sandbox, REDIS, port);
    });
    for (const sentinel of sentinels) {
      await until('the Sentinels', async () => (await sentinel('INFO sentinel'))[0].includes('slaves=2,sentinels=3'));
    }
    return {
      write: (member, id, timeoutMs) => ask[member](`SADD writes ${id}`, timeoutMs),
      async locate() {
        const [, port] = await sentinels[0]('SENTINEL get-master-addr-by-name db');
        return peers.findIndex((link) => link.port === Number(port));
      },
      written: async (member) => (await ask[member]('SMEMBERS writes')).map(Number),
      signal: (member, signal) => signalTree(servers[member], signal),
      impairPeers: (member, ms) => peers[member].impair(ms),
      impairWriter: (member, ms) => fronts[member].impair(ms),
      async unlinkReplicas(member) {
        await ask[member]('ACL SETUSER default -psync -sync');
        await ask[member]('CLIENT KILL TYPE replica');
      },
      switchOver: () => sentinels[0]('SENTINEL failover db'),
    };
  },
};
