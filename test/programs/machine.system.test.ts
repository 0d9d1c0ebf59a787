/** What the differential tests cannot show: crashes, partitions and faulty disks. */
import { describe, expect, it } from 'vitest';
import type { Cluster } from '../../src/engine/cluster/cluster.ts';
import { codeOf, startProgram } from './simulate.ts';

/** Prints the files of /data at every start, and runs `first` at the first. */
const onDisk = (first: string): string => `import fs from 'node:fs';
  process.chdir('/data');
  const sync = (path) => fs.fsyncSync(fs.openSync(path));
  if (process.hrtime()[0] > 0) console.log(fs.readdirSync('.').map((name) => name + '=' + fs.readFileSync(name)).join());
  else { ${first} }`;

type Fault = (cluster: Cluster) => void;
const powerFailure: Fault = (cluster) => cluster.crash(0);

async function filesAfter(first: string, fault = powerFailure, seeds = [1]): Promise<string[]> {
  const code = await codeOf(onDisk(first));
  return seeds.map((seed) => {
    const { cluster, instances, runFor } = startProgram(code, { seed });
    for (const each of [fault, powerFailure]) {
      runFor(5);
      each(cluster);
      cluster.restart(0);
    }
    const [found, again] = instances[0].stdout.split('\n');
    expect(again, 'a second crash changes nothing').toBe(found);
    return found;
  });
}

describe('files after a crash', () => {
  const OLD = "fs.writeFileSync('a', 'old', { flush: true });";
  const REPLACE = `${OLD} fs.writeFileSync('new', 'new', { flush: true }); fs.renameSync('new', 'a');`;

  it.each([
    ['lose a file that was not synced', "fs.writeFileSync('a', 'lost');", ''],
    ['lose an append that was not synced', `${OLD} fs.appendFileSync('a', 'lost');`, 'a=old'],
    [
      'gain nothing from the sync of another file',
      `${OLD} fs.appendFileSync('a', 'x'); fs.writeFileSync('b', 'b'); sync('b');`,
      'a=old,b=b',
    ],
    ['lose a rename without a sync of the directory', REPLACE, 'a=old,new=new'],
    ['keep a rename with it', `${REPLACE} sync('.');`, 'a=new'],
    [
      'are empty if only the directory was synced',
      `${OLD} fs.writeFileSync('b', 'x'); fs.renameSync('b', 'a'); sync('.');`,
      'a=',
    ],
    ['lose an unlink', `${OLD} fs.unlinkSync('a');`, 'a=old'],
    [
      'keep these rules when the journal is compacted',
      `${OLD} fs.appendFileSync('a', 'x'); for (let i = 0; i < 9; i++) fs.writeFileSync('/tmp/b', Buffer.alloc(1e5), { flush: true });
       sync('a'); fs.appendFileSync('a', 'lost');`,
      'a=oldx',
    ],
  ])('%s', async (_, first, expected) => {
    expect(await filesAfter(first)).toEqual([expected]);
  });

  it('keep a prefix of a torn write', async () => {
    const torn: Fault = (cluster) => cluster.crash(0, { torn: true });
    const found = await filesAfter(`${OLD} fs.appendFileSync('a', '0123456789');`, torn, [1, 2, 3, 4]);
    for (const files of found) expect('a=old0123456789'.slice(0, Math.max(5, files.length))).toBe(files);
    expect(new Set(found).size).toBeGreaterThan(1);
  });
});

describe('a synchronous fsync', () => {
  it('holds back what the process sends until the disk has answered', async () => {
    const code = await codeOf(`import fs from 'node:fs';
      console.log('before');
      fs.writeFileSync('a', 'a', { flush: true });
      console.log('after');
      const cleared = setTimeout(() => console.log('cleared'), 2);
      setTimeout(() => { clearTimeout(cleared); setTimeout(() => console.log('much later'), 30_000); }, 1);`);
    const { cluster, instances, runFor } = startProgram(code);
    const heal = cluster.faultDisk(0, { type: 'slow', factor: 1, stall: 1_000_000 });
    runFor(0.01);
    expect(instances[0].stdout).toBe('before\n');
    heal();
    runFor(10);
    expect(instances[0].stdout).toBe('before\nafter\n');
  });
});

describe('a connection between two nodes', () => {
  const CHAT = `import net from 'node:net';
    if (process.env.HOSTNAME === 'n1') net.createServer((socket) => socket.on('error', () => {}).resume()).listen(80);
    else {
      net.connect(80, 'n9').on('error', (error) => console.log(error.code));
      const socket = net.connect(80, 'n1', () => console.log('connected'));
      socket.on('error', (error) => console.log(error.code));
      setInterval(() => socket.write('tick'), 100);
    }`;

  it.each<[string, Fault, string]>([
    ['times out if the peer loses power', powerFailure, 'ETIMEDOUT'],
    ['is reset if the peer has rebooted', (cluster) => [cluster.crash(0), cluster.restart(0)], 'ECONNRESET'],
    ['is reset by a fault', (cluster) => cluster.resetConnections([0], [1]), 'ECONNRESET'],
  ])('%s', async (_, fault, code) => {
    const { cluster, instances, runFor } = startProgram(await codeOf(CHAT), { nodes: 2 });
    runFor(1);
    fault(cluster);
    runFor(10);
    expect(instances[1].stdout).toBe(`ENOTFOUND\nconnected\n${code}\n`);
  });
});
