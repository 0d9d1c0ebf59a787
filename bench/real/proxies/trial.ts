/** One trial: a real proxy before web servers, Poisson requests without retries, and a fault. It counts the requests that fail. */
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { connect } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { freePorts, HOST, Sandbox, signalTree, until } from '../processes.ts';
import { WebServer } from './web-server.ts';

/**
 * The first four affect one server for `faultSeconds`. `slow`: ten times. `isolate`: it is paused with a full backlog, so that the
 * kernel drops new connections without an answer. `restart`: each server in turn closes its port, finishes its requests, and is back `faultSeconds` later.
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
/** A trial is void if more than 2 % of its requests are sent later than this. It would measure the machine, not the proxy. */
const LATE_MS = 100;

/** Node's own client with its default agent, which keeps connections alive. */
function request(port: number, path = '/'): Promise<boolean> {
  return new Promise((resolve) => {
    get({ host: HOST, port, path, signal: AbortSignal.timeout(CLIENT_TIMEOUT_MS) }, (response) => {
      response.resume().once('close', () => resolve(response.complete && response.statusCode === 200));
    }).on('error', () => resolve(false));
  });
}

/** Arrival times are a Poisson process, given that it has its mean number of arrivals. */
async function countFailures(port: number, { perSecond, seconds }: ProxyTrial): Promise<number> {
  let late = 0;
  const sendAfter = async (delay: number): Promise<boolean> => {
    const due = performance.now() + delay;
    await sleep(delay);
    if (performance.now() > due + LATE_MS) late++;
    return request(port);
  };
  const outcomes = await Promise.all(
    Array.from({ length: perSecond * seconds }, () => sendAfter(Math.random() * seconds * 1000)),
  );
  if (late > 0.02 * outcomes.length)
    throw new Error(`the machine is too busy: ${late} requests were sent late; lower --parallel`);
  return outcomes.filter((isOk) => !isOk).length;
}

/** The servers run in this process, which saves most of a trial's CPU time. Only one that gets signals has its own. */
interface Servers {
  readonly ports: readonly number[];
  readonly local: readonly WebServer[];
  /** Stands in for the first local one. */
  readonly child: ChildProcess | undefined;
}

async function startChild(sandbox: Sandbox, port: number, { slots, fault }: ProxyTrial): Promise<ChildProcess> {
  const words = [
    fileURLToPath(new URL('backend.js', import.meta.url)),
    port,
    slots,
    fault === 'isolate' ? SMALL_BACKLOG : 511,
  ];
  const child = sandbox.start('web', process.execPath, words.map(String), {
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  });
  await once(child, 'message', { signal: AbortSignal.timeout(60_000) });
  return child;
}

async function startServers(sandbox: Sandbox, ports: readonly number[], trial: ProxyTrial): Promise<Servers> {
  const child =
    trial.fault === 'slow' || trial.fault === 'restart' ? undefined : await startChild(sandbox, ports[0], trial);
  const local = ports.map(() => new WebServer(trial.slots));
  for (const [index, server] of local.entries()) {
    sandbox.onClose(() => void server.close());
    if (index > 0 || child === undefined) await server.listen(ports[index]);
  }
  return { ports, local, child };
}

const FAULTS: Readonly<Record<ProxyFault, (servers: Servers, length: number) => Promise<void>>> = {
  async kill({ ports, local, child }, length) {
    signalTree(child!, 'SIGKILL');
    await sleep(length);
    await local[0].listen(ports[0]);
  },
  async pause({ child }, length) {
    signalTree(child!, 'SIGSTOP');
    await sleep(length);
    signalTree(child!, 'SIGCONT');
  },
  async slow({ local }, length) {
    local[0].slowdown = 10;
    await sleep(length);
    local[0].slowdown = 1;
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
  async restart({ ports, local }, length) {
    for (const [index, server] of local.entries()) {
      await server.close();
      await sleep(length);
      await server.listen(ports[index]);
    }
  },
};

/** `phase` is in [0, 1). */
export async function runProxyTrial(trial: ProxyTrial, phase: number): Promise<number> {
  const sandbox = new Sandbox();
  try {
    const [port, ...ports] = await freePorts(trial.servers + 1);
    const servers = await startServers(sandbox, ports, trial);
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
    const fault = sleep(FAULT_AT_MS).then(() => FAULTS[trial.fault](servers, trial.faultSeconds * 1000));
    const [failures] = await Promise.all([countFailures(port, trial), fault]);
    return failures;
  } finally {
    sandbox.close();
  }
}
