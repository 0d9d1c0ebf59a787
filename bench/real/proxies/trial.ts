/** One trial: a real proxy before web servers, Poisson requests without retries, and a fault. It counts the requests that fail. */
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { freePorts, HOST, Sandbox, signalTree, until } from '../processes.ts';
import type { BackendCommand } from './backend.ts';

/**
 * The first four affect one server for `faultSeconds`. `slow`: ten times. `isolate`: it is paused with a full backlog, so that the
 * kernel drops new connections without an answer. `restart`: each server in turn gets SIGTERM, and is back `faultSeconds` after its exit.
 */
export type ProxyFault = 'kill' | 'pause' | 'slow' | 'isolate' | 'restart';

export interface ProxyTrial {
  /** The command line for the configuration in `file`. */
  command(file: string, folder: string): readonly string[];
  /** The path of the product's file. In it, the proxy has the port 8000 and its servers those after it. */
  readonly configuration: string;
  readonly fault: ProxyFault;
  readonly faultSeconds: number;
  readonly servers: number;
  readonly slots: number;
  readonly perSecond: number;
  readonly seconds: number;
}

const FAULT_AT_MS = 5000;
const CLIENT_TIMEOUT_MS = 5000;
/** The longest interval of health checks. The trials spread their faults evenly over it. */
const PERIOD_MS = 2000;
const SMALL_BACKLOG = 8;

function request(port: number, path = '/'): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(port, HOST);
    const end = (isOk: boolean): void => {
      clearTimeout(timer);
      socket.destroy();
      resolve(isOk);
    };
    const timer = setTimeout(end, CLIENT_TIMEOUT_MS, false);
    socket.write(`GET ${path} HTTP/1.1\r\nHost: web\r\nConnection: close\r\n\r\n`);
    socket.once('data', (head) => end(head.includes(' 200 ')));
    socket.on('error', () => {}).once('close', () => end(false));
  });
}

/** Arrival times are a Poisson process, given that it has its mean number of arrivals. */
async function countFailures(port: number, { perSecond, seconds }: ProxyTrial): Promise<number> {
  const outcomes = Array.from({ length: perSecond * seconds }, () =>
    sleep(Math.random() * seconds * 1000).then(() => request(port)),
  );
  return (await Promise.all(outcomes)).filter((isOk) => !isOk).length;
}

const tell = (backend: ChildProcess, command: BackendCommand): unknown => backend.send(command);
const reply = (backend: ChildProcess): Promise<unknown> =>
  once(backend, 'message', { signal: AbortSignal.timeout(60_000) });

async function load(sandbox: Sandbox, port: number, { slots, fault }: ProxyTrial): Promise<ChildProcess> {
  const words = [
    fileURLToPath(new URL('backend.js', import.meta.url)),
    port,
    slots,
    fault === 'isolate' ? SMALL_BACKLOG : 511,
  ];
  const backend = sandbox.start(`web-${port}`, process.execPath, words.map(String), {
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  });
  await reply(backend);
  return backend;
}

function listen(backend: ChildProcess): Promise<unknown> {
  tell(backend, { do: 'listen' });
  return reply(backend);
}

interface Servers {
  readonly ports: readonly number[];
  readonly running: readonly ChildProcess[];
  /** Loaded, to take the place of the running ones. */
  readonly spares: readonly ChildProcess[];
}

const FAULTS: Readonly<Record<ProxyFault, (servers: Servers, length: number) => Promise<void>>> = {
  async kill({ running, spares }, length) {
    signalTree(running[0], 'SIGKILL');
    await sleep(length);
    await listen(spares[0]);
  },
  async pause({ running }, length) {
    signalTree(running[0], 'SIGSTOP');
    await sleep(length);
    signalTree(running[0], 'SIGCONT');
  },
  async slow({ running }, length) {
    tell(running[0], { do: 'slow', factor: 10 });
    await sleep(length);
    tell(running[0], { do: 'slow', factor: 1 });
  },
  async isolate(servers, length) {
    const paused = FAULTS.pause(servers, length);
    await sleep(5);
    const fillers = Array.from({ length: SMALL_BACKLOG + 2 }, () =>
      connect(servers.ports[0], HOST).on('error', () => {}),
    );
    await paused;
    for (const filler of fillers) filler.destroy();
  },
  async restart({ running, spares }, length) {
    for (const [index, backend] of running.entries()) {
      signalTree(backend, 'SIGTERM');
      await once(backend, 'exit', { signal: AbortSignal.timeout(60_000) });
      await sleep(length);
      await listen(spares[index]);
    }
  },
};

/** `phase` is in [0, 1). */
export async function runProxyTrial(trial: ProxyTrial, phase: number): Promise<number> {
  const sandbox = new Sandbox();
  try {
    const [port, ...ports] = await freePorts(trial.servers + 1);
    const loadAll = (some: readonly number[]) => Promise.all(some.map((each) => load(sandbox, each, trial)));
    const running = await loadAll(ports);
    const spares = await loadAll(trial.fault === 'restart' ? ports : trial.fault === 'kill' ? [ports[0]] : []);
    await Promise.all(running.map(listen));
    const file = join(sandbox.folder, 'proxy.conf');
    const text = readFileSync(trial.configuration, 'utf8');
    writeFileSync(
      file,
      text.replace(/:800(\d)\b/g, (_, index) => `:${[port, ...ports][Number(index)]}`),
    );
    const [program, ...words] = trial.command(file, sandbox.folder);
    sandbox.start('proxy', program, words);
    await until(`${program} to answer`, () => request(port, '/health'));
    await sleep(PERIOD_MS * (1 + phase));
    const fault = sleep(FAULT_AT_MS).then(() =>
      FAULTS[trial.fault]({ ports, running, spares }, trial.faultSeconds * 1000),
    );
    const [failures] = await Promise.all([countFailures(port, trial), fault]);
    return failures;
  } finally {
    sandbox.close();
  }
}
