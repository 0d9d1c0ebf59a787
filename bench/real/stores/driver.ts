/**
 * A store's own driver, in a process of its own. The programs are in `drivers/`, and set nothing but the addresses.
 *
 * For each line `ID TIMEOUT_MS` on standard input, a program makes one call, and prints `ID true` if the write was acknowledged, or else `ID false`.
 */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { projectRoot } from '../../validation/project-root.ts';
import type { RealProgram } from '../experiment.ts';
import { Sandbox, until } from '../processes.ts';

/** One call of the driver. False if it has failed, or has not ended in time. */
export type Write = (id: number, timeoutMs: number) => Promise<boolean>;

export interface Driver {
  readonly library: RealProgram;
  /** The program and its first arguments. */
  command(): Promise<readonly string[]>;
}

const sourceOf = (file: string): string => join(projectRoot(), 'bench/real/stores/drivers', file);

/** A library has no command that prints its version, so the package manager is asked. */
const debianLibrary = (name: string, library: string, tools: string): RealProgram => ({
  name,
  command: 'dpkg-query',
  versionArguments: ['--show', library],
  packages: `${library} ${tools}`,
});

async function buildGo(name: string): Promise<string[]> {
  // The exit of this program removes the folder.
  const binary = join(new Sandbox().folder, name);
  const env = { ...process.env, GO111MODULE: 'off', GOPATH: '/usr/share/gocode' };
  await promisify(execFile)('go', ['build', '-o', binary, sourceOf(`${name}.go`), sourceOf('serve.go')], { env });
  return [binary];
}

function goDriver(name: string, library: string): Driver {
  let built: Promise<string[]> | undefined;
  return {
    library: debianLibrary(name, library, 'golang-go'),
    command() {
      built ??= buildGo(name);
      return built;
    },
  };
}

export const CLIENTV3: Driver = goDriver('clientv3', 'golang-etcd-server-dev');
export const PGX: Driver = goDriver('pgx', 'golang-github-jackc-pgx-v4-dev');
export const REDIS_PY: Driver = {
  library: debianLibrary('redis-py', 'python3-redis', 'python3'),
  command: async () => ['/usr/bin/python3', sourceOf('redis-py.py')],
};

/** No trial uses this id. */
const WARM_UP_ID = -1;

/** Resolves when the driver has written once. */
export async function startDriver(sandbox: Sandbox, driver: Driver, addresses: readonly string[]): Promise<Write> {
  const [program, ...words] = await driver.command();
  // Without an environment, no variable such as PGHOST changes a default.
  const child = sandbox.start('driver', program, [...words, ...addresses], {
    env: {},
    stdio: ['pipe', 'pipe', 'ignore'],
  });
  const inFlight = new Map<number, (acknowledged: boolean) => void>();
  createInterface(child.stdout!).on('line', (line) => {
    const [id, acknowledged] = line.split(' ');
    inFlight.get(Number(id))?.(acknowledged === 'true');
  });
  // `write` reports a driver that has ended.
  child.stdin!.on('error', () => {});
  const write: Write = (id, timeoutMs) =>
    new Promise((resolve, reject) => {
      if (!child.stdin!.writable) return reject(new Error(`${driver.library.name} has ended`));
      inFlight.set(id, resolve);
      setTimeout(resolve, timeoutMs, false);
      child.stdin!.write(`${id} ${Math.ceil(timeoutMs)}\n`);
    });
  await until('the driver', () => write(WARM_UP_ID, 1000));
  return write;
}
