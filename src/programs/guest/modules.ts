/**
 * Node's modules as a program gets them. Each is loaded on first use, because a new context starts cold.
 *
 * Importing a module that is not simulated succeeds, since libraries import `tls` or `child_process` and then never use them. Calling
 * one of its functions ends the process with a message that names the module and the importing file. The same holds for
 * every member that a simulated module or one of its classes lacks.
 */
import { console } from './console.ts';
import { codedError } from './errors.ts';
import { EventEmitter } from './events.ts';
import { host, hostModule, loading } from './host.ts';
import { pick } from './pick.ts';
import { process } from './process.ts';
import { completeClasses, refuseValue, refusing, withRefusals } from './refusals.ts';
import { timers } from './timers.ts';

type Exports = Record<string, unknown>;

const small = () => require('./small-modules.ts');

/** Undefined: the machine lacks what the module needs. */
const MODULES: Readonly<Record<string, () => object | undefined>> = {
  console: () => console,
  events: () => EventEmitter,
  stream: () => require('./stream.ts').stream,
  'stream/promises': () => require('./stream.ts').stream.promises,
  'stream/consumers': () => require('./stream.ts').consumers,
  'stream/web': () => ({ ...require('./web/streams.ts') }),
  timers: () => ({ ...timers, promises: load('timers/promises') }),
  'timers/promises': () => ({ ...require('./timer-promises.ts') }),
  path: () => require('./path.ts').path,
  'path/posix': () => load('path'),
  'path/win32': () => require('./path.ts').path.win32,
  url: () => small().createUrl(),
  querystring: () => ({ ...hostModule<Exports>('querystring') }),
  string_decoder: () => ({ ...hostModule<Exports>('string_decoder') }),
  constants: () => ({ ...hostModule<Exports>('constants') }),
  assert: () => require('./util.ts').createAssert('assert'),
  'assert/strict': () => require('./util.ts').createAssert('assert/strict'),
  'util/types': () => ({ ...hostModule<Exports>('util/types') }),
  buffer: () => small().createBuffer(),
  tty: () => ({ isatty: () => false }),
  util: () => require('./util.ts').util,
  os: () => small().createOs(),
  zlib: () => small().createZlib(),
  crypto: () => require('./crypto.ts').crypto,
  readline: () => ({ ...require('./readline.ts').readline, promises: load('readline/promises') }),
  'readline/promises': () => require('./readline.ts').promises,
  net: () => host.sockets && require('./net.ts').net,
  dgram: () => host.sockets && require('./dgram.ts').dgram,
  dns: () => host.sockets && { ...require('./dns.ts').dns, promises: load('dns/promises') },
  'dns/promises': () => host.sockets && require('./dns.ts').promises,
  http: () => host.sockets && require('./http/module.ts').http,
  http2: () => host.sockets && require('./http2/module.ts').http2,
  fs: () => require('./fs/module.ts').fs,
  'fs/promises': () => require('./fs/promises.ts').promises,
  perf_hooks: () => ({ ...require('./performance.ts') }),
  async_hooks: () => ({ ...require('./async-hooks.ts') }),
  diagnostics_channel: () => ({ ...require('./diagnostics-channel.ts') }),
  module: () => ({ ...pick('module', 'builtinModules isBuiltin'), createRequire: () => dynamicRequire }),
};

/** The guest's own classes, subclasses first. */
const CLASSES: Readonly<Record<string, string>> = {
  net: 'Socket Server',
  dgram: 'Socket',
  dns: 'Resolver',
  'dns/promises': 'Resolver',
  http: 'Server Agent IncomingMessage ServerResponse ClientRequest OutgoingMessage',
  http2: 'Http2ServerRequest Http2ServerResponse',
  readline: 'Interface',
  'readline/promises': 'Interface',
  async_hooks: 'AsyncLocalStorage AsyncResource',
  diagnostics_channel: 'Channel',
  fs: 'Stats',
};

/** Modules that are not simulated, and that the host can load without side effects. Libraries probe them for features. */
const PROBED = new Set(['child_process', 'cluster', 'http2', 'https', 'tls', 'v8', 'vm', 'worker_threads']);

/** What a program may read of a module that is not simulated. */
const CONSTANTS: Readonly<Record<string, Exports>> = {
  worker_threads: {
    markAsUntransferable() {},
    markAsUncloneable() {},
    isMainThread: true,
    parentPort: null,
    workerData: null,
    threadId: 0,
  },
  tls: {
    get TLSSocket() {
      const { TLSSocket } = require('./tls-socket.ts');
      completeClasses({ TLSSocket }, hostModule('tls'));
      return TLSSocket;
    },
  },
  v8: { startupSnapshot: { isBuildingSnapshot: () => false } },
  cluster: { isPrimary: true, isMaster: true, isWorker: false },
};

const loaded = new Map<string, object | undefined>([['process', process]]);

const load = (name: string): object | undefined => (loaded.has(name) ? loaded.get(name) : loading(() => create(name)));

function create(name: string): object | undefined {
  const own = MODULES[name]?.() as Record<string, { prototype: object }> | undefined;
  loaded.set(name, own);
  if (own === undefined) return undefined;
  const real = hostModule<object>(name);
  for (const type of CLASSES[name]?.split(' ') ?? []) completeClasses({ [type]: own[type] }, real);
  return withRefusals(own, real, `node:${name}`);
}

/** The proxy is the prototype, because the bundler copies a module's own properties for an ESM importer. */
function refusedModule(name: string, importer: string | undefined): object {
  const members = new Proxy(CONSTANTS[name] ?? {}, {
    get(constants, key) {
      if (typeof key === 'symbol' || key in constants) return Reflect.get(constants, key);
      if (key === 'then' || key === '__esModule') return undefined;
      const what = `${name.startsWith('fivenines') ? '' : 'node:'}${name} (${key})`;
      const kind = PROBED.has(name) ? host.membersOf(hostModule(name)).get(key) : 'function';
      if (kind === 'constant') return hostModule<Exports>(name)[key];
      const refused = kind && refusing(what, importer);
      // Libraries keep values such as `https.globalAgent` for later.
      return kind === 'value' ? new Proxy({}, { get: refused, set: refused }) : refused;
    },
  });
  return Object.create(members);
}

/** `import.meta`, where the bundler has not replaced it by the values of its module. */
const meta = { resolve: refusing('import.meta.resolve') };
for (const key of ['url', 'dirname', 'filename']) refuseValue(meta, key, `reading ${key} of import.meta indirectly`);

/** What the bundle calls in place of the modules that it does not contain. */
export const moduleLoader = {
  meta,
  owner: () => host.owner,
  builtin: (name: string, importer?: string): unknown => load(name) ?? refusedModule(name, importer),
  /** The program may catch these two errors: libraries fall back to JavaScript if an optional module cannot be loaded. */
  missing(name: string, importer: string): never {
    if (name.startsWith('node:')) throw codedError('ERR_UNKNOWN_BUILTIN_MODULE', `No such built-in module: ${name}`);
    throw codedError('MODULE_NOT_FOUND', `Cannot find module '${name}', which ${importer} imports`);
  },
  addon(name: string, importer: string): never {
    const message = `native add-ons are not simulated; ${importer} loads one through '${name}'`;
    throw codedError('ERR_DLOPEN_DISABLED', message);
  },
};

export function builtinModule(name: string): unknown {
  const isBuiltin = hostModule<{ isBuiltin(name: string): boolean }>('module').isBuiltin(name);
  return isBuiltin ? moduleLoader.builtin(name.replace(/^node:/, '')) : undefined;
}

/** `require` with a computed name, or from `createRequire`. The bundler cannot follow it. */
export function dynamicRequire(name: string): unknown {
  const builtin = builtinModule(name);
  if (builtin !== undefined) return builtin;
  if (name.startsWith('node:')) return moduleLoader.missing(name, host.entry);
  if (name.endsWith('.node')) return moduleLoader.addon(name, host.entry);
  const message = `Cannot find module '${name}': a simulated program can load only modules that import or require names literally`;
  throw codedError('MODULE_NOT_FOUND', message);
}

Object.assign(dynamicRequire, { resolve: refusing('require.resolve'), cache: {} });
