/** `node:os`, `node:zlib`, `node:url` and others that are mostly Node's own. */
import type * as Url from 'node:url';
import { withCallback } from './event-loop.ts';
import { type Callback, host, hostModule } from './host.ts';
import { path } from './path.ts';
import { pick } from './pick.ts';
import { process } from './process.ts';
import { Blob, File } from './web/blob.ts';

const GIB = 2 ** 30;
const CODECS = 'gzip gunzip deflate inflate deflateRaw inflateRaw unzip brotliCompress brotliDecompress';

const ipv4 = (address: string, internal: boolean) => ({
  address,
  internal,
  family: 'IPv4',
  netmask: '255.0.0.0',
  mac: '00:00:00:00:00:00',
  cidr: `${address}/8`,
});

export const createOs = () => ({
  ...pick('os', 'constants'),
  EOL: '\n',
  devNull: '/dev/null',
  hostname: () => host.hostname,
  tmpdir: () => '/tmp',
  platform: () => 'linux',
  type: () => 'Linux',
  arch: () => 'x64',
  release: () => '6.1.0',
  endianness: () => 'LE',
  totalmem: () => 8 * GIB,
  freemem: () => 4 * GIB,
  loadavg: () => [0, 0, 0],
  homedir: () => process.env.HOME,
  uptime: () => host.now() / 1e6,
  availableParallelism: () => 1,
  machine: () => 'x86_64',
  version: () => '#1 SMP',
  userInfo: () => ({ uid: 1000, gid: 1000, username: 'node', homedir: process.env.HOME, shell: '/bin/sh' }),
  cpus: () => [{ model: 'simulated', speed: 1000, times: { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 } }],
  networkInterfaces: () => ({
    lo: [ipv4('127.0.0.1', true)],
    ...(host.sockets && { eth0: [ipv4(host.sockets.address, false)] }),
  }),
});

/** Whole buffers only: Node's compression streams use the real thread pool. */
export function createZlib(): object {
  const zlib = pick('zlib', 'constants crc32');
  Object.assign(zlib, zlib.constants);
  for (const name of CODECS.split(' ')) {
    const work = hostModule<Record<string, Callback>>('zlib')[`${name}Sync`];
    Object.assign(zlib, { [`${name}Sync`]: work, [name]: withCallback(work) });
  }
  return zlib;
}

export function createUrl(): object {
  const real = hostModule<typeof Url>('url');
  return { ...real, pathToFileURL: (file: string) => new URL(`file://${encodeURI(path.resolve(file))}`) };
}

export const createBuffer = () => ({
  ...pick('buffer', 'constants kMaxLength kStringMaxLength INSPECT_MAX_BYTES isUtf8 isAscii transcode atob btoa'),
  Buffer,
  Blob,
  File,
  SlowBuffer: Buffer,
});
