/** The `process` object. */
import { uptime } from './clocks.ts';
import { exitNow, loop, nextTick, refuse } from './event-loop.ts';
import { EventEmitter } from './events.ts';
import { host, hostModule, loading, resets } from './host.ts';
import { refuseValue, refusing } from './refusals.ts';
import { setImmediate } from './timers.ts';

const SIGNALS: Readonly<Record<string, number>> = { SIGHUP: 1, SIGINT: 2, SIGQUIT: 3, SIGKILL: 9, SIGTERM: 15 };
const MEMORY = { rss: 64e6, heapTotal: 32e6, heapUsed: 16e6, external: 1e6, arrayBuffers: 1e5 };
const REFUSED_FUNCTIONS =
  'assert availableMemory getActiveResourcesInfo initgroups loadEnvFile openStdin reallyExit resourceUsage ' +
  'setegid seteuid setgid setgroups setuid setUncaughtExceptionCaptureCallback ' +
  'addUncaughtExceptionCaptureCallback execve ref threadCpuUsage unref';
const NODE = '/usr/bin/node';

const real = hostModule<NodeJS.Process>('process');
const HOME = host.entry.slice(0, host.entry.lastIndexOf('/'));
let folder = HOME;
resets.push(() => {
  folder = HOME;
});
let isExiting = false;

function hrtime(since: readonly [number, number] = [0, 0]): [number, number] {
  const nanos = (host.now() - since[0] * 1e6) * 1000 - since[1];
  return [Math.floor(nanos / 1e9), nanos % 1e9];
}
hrtime.bigint = (): bigint => BigInt(Math.round(host.now())) * 1000n;

function exit(code?: number | string): never {
  if (code !== undefined) process.exitCode = code;
  if (!isExiting) {
    isExiting = true;
    process.emit('exit', Number(process.exitCode ?? 0));
  }
  return exitNow(Number(process.exitCode ?? 0));
}

export function deliverSignal(name: string): void {
  if (name === 'SIGKILL' || !process.emit(name, name, SIGNALS[name])) exitNow(128 + (SIGNALS[name] ?? 0));
}

function kill(pid: number, signal: string | number = 'SIGTERM'): true {
  if (pid !== host.pid) throw Object.assign(new Error('kill ESRCH'), { errno: -3, code: 'ESRCH', syscall: 'kill' });
  const name = Object.keys(SIGNALS).find((each) => SIGNALS[each] === signal) ?? String(signal);
  if (signal !== 0) setImmediate(deliverSignal, name);
  return true;
}

function emitWarning(warning: string | Error, type?: unknown): void {
  const name = typeof type === 'string' ? type : 'Warning';
  const error = typeof warning === 'string' ? Object.assign(new Error(warning), { name }) : warning;
  nextTick(() => {
    host.write('stderr', `(node:${host.pid}) ${error.name}: ${error.message}\n`);
    process.emit('warning', error);
  });
}

export const process = Object.assign(new EventEmitter(), {
  nextTick,
  hrtime,
  exit,
  kill,
  emitWarning,
  title: 'node',
  platform: 'linux',
  arch: 'x64',
  ppid: 1,
  execPath: NODE,
  argv0: 'node',
  version: real.version,
  versions: { node: real.versions.node, v8: real.versions.v8 },
  release: { name: 'node' },
  execArgv: [],
  features: {},
  config: { variables: {} },
  argv: [NODE, host.entry, ...host.args],
  env: new Proxy<Record<string, string | undefined>>(
    { HOSTNAME: host.hostname, HOME, ...host.env },
    { set: (env, name, value) => Reflect.set(env, name, `${value}`) },
  ),
  exitCode: undefined as number | string | undefined,
  cwd: (): string => folder,
  chdir(path: string): void {
    require('./fs/sync.ts').statSync(path);
    folder = require('./path.ts').path.resolve(path);
  },
  uptime: (): number => uptime() / 1e6,
  memoryUsage: Object.assign(() => ({ ...MEMORY }), { rss: () => MEMORY.rss }),
  cpuUsage: () => ({ user: 0, system: 0 }),
  umask: () => 0o22,
  getuid: () => 1000,
  getgid: () => 1000,
  setSourceMapsEnabled() {},
  geteuid: () => 1000,
  getegid: () => 1000,
  getgroups: () => [1000],
  sourceMapsEnabled: false,
  debugPort: 9229,
  constrainedMemory: () => 0,
  hasUncaughtExceptionCaptureCallback: () => false,
  domain: null,
  noProcessWarnings: false,
  getBuiltinModule: (name: string): unknown => require('./modules.ts').builtinModule(name),
  abort: () => exitNow(134),
  // Libraries probe for it, and do without.
  binding(name: string): never {
    throw new Error(`process.binding('${name}') is not simulated`);
  },
  dlopen: (_: unknown, file: string) => refuse(`the native add-on ${file}`),
  [Symbol.toStringTag]: 'process',
});

Object.defineProperty(process, 'pid', { enumerable: true, configurable: true, get: () => host.pid });

const streams: Record<string, unknown> = {};
for (const name of ['stdin', 'stdout', 'stderr'])
  Object.defineProperty(process, name, {
    enumerable: true,
    configurable: true,
    get() {
      streams[name] ??= loading(() => require('./stdio.ts')[name]);
      return streams[name];
    },
  });

// Lists, because the members of the real `process` depend on its thread and on how it was started.
for (const name of REFUSED_FUNCTIONS.split(' '))
  if (name in real) Reflect.set(process, name, refusing(`process.${name}`));
for (const name of ['allowedNodeEnvironmentFlags', 'finalization', 'moduleLoadList', 'report'])
  if (name in real) refuseValue(process, name, `process.${name}`);

loop.hooks = {
  uncaught(error, origin) {
    process.emit('uncaughtExceptionMonitor', error, origin);
    if (process.emit('uncaughtException', error, origin)) return true;
    if (!isExiting) {
      isExiting = true;
      process.emit('exit', 1);
    }
    return false;
  },
};
