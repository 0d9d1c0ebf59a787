/**
 * Node's modules as a program gets them. Each is loaded on first use, because a new context starts cold.
 *
 * Importing a module that is not simulated succeeds, since libraries import `tls` or `child_process` and then never use them. Calling
 * one of its functions ends the process with a message that names the module and the importing file.
 */
import { performance } from './clocks.ts';
import { console } from './console.ts';
import { codedError } from './errors.ts';
import { refuse } from './event-loop.ts';
import { EventEmitter } from './events.ts';
import { host, hostModule } from './host.ts';
import { pick } from './pick.ts';
import { process } from './process.ts';
import { timers } from './timers.ts';

type Exports = Record<string, unknown>;

const small = () => require('./small-modules.ts');

/** These have everything that the program may use. */
const COMPLETE: Readonly<Record<string, () => unknown>> = {
  process: () => process,
  console: () => console,
  events: () => EventEmitter,
  stream: () => require('node:stream'),
  'stream/promises': () => require('node:stream').promises,
  timers: () => ({ ...timers, promises: load('timers/promises') }),
  'timers/promises': () => ({ ...require('./timer-promises.ts') }),
  path: () => require('./path.ts').path,
  'path/posix': () => load('path'),
  url: () => small().createUrl(),
  querystring: () => ({ ...hostModule<Exports>('querystring') }),
  string_decoder: () => ({ ...hostModule<Exports>('string_decoder') }),
  constants: () => ({ ...hostModule<Exports>('constants') }),
  assert: () => require('./util.ts').createAssert('assert'),
  'assert/strict': () => require('./util.ts').createAssert('assert/strict'),
  'util/types': () => ({ ...hostModule<Exports>('util/types') }),
  buffer: () => small().createBuffer(),
  tty: () => ({ isatty: () => false }),
};

/** The functions that Node has and these lack are refused. Undefined: the machine lacks what the module needs. */
const PARTIAL: Readonly<Record<string, () => Exports | undefined>> = {
  util: () => require('./util.ts').util,
  os: () => small().createOs(),
  zlib: () => small().createZlib(),
  crypto: () => require('./crypto.ts').crypto,
  readline: () => require('./readline.ts').readline,
  'readline/promises': () => require('./readline.ts').promises,
  net: () => host.sockets && require('./net.ts').net,
  dgram: () => host.sockets && require('./dgram.ts').dgram,
  dns: () => host.sockets && require('./dns.ts').dns,
  'dns/promises': () => host.sockets && require('./dns.ts').dns.promises,
  http: () => host.sockets && require('./http/module.ts').http,
  fs: () => host.files && require('./fs/module.ts').fs,
  'fs/promises': () => host.files && require('./fs/promises.ts').promises,
  perf_hooks: () => ({ performance }),
  async_hooks: () => ({ AsyncResource: small().AsyncResource }),
  module: () => ({ ...pick('module', 'builtinModules isBuiltin'), createRequire: () => dynamicRequire }),
};

/** What a program may read of a module that is not simulated. */
const CONSTANTS: Readonly<Record<string, Exports>> = {
  worker_threads: { isMainThread: true, parentPort: null, workerData: null, threadId: 0 },
  cluster: { isPrimary: true, isMaster: true, isWorker: false },
};

const loaded = new Map<string, unknown>();

function load(name: string): unknown {
  if (!loaded.has(name)) {
    const partial = PARTIAL[name]?.();
    loaded.set(name, partial === undefined ? COMPLETE[name]?.() : withRefusals(name, partial));
  }
  return loaded.get(name);
}

/** Not an arrow function: programs also call it with `new`, and extend it. */
function refusing(what: string, importer?: string): () => never {
  function refused(): never {
    return refuse(what, importer);
  }
  return refused;
}

function withRefusals(name: string, exports: Exports): Exports {
  const real = hostModule<Exports>(name);
  for (const key of Object.keys(real)) {
    if (key in exports || typeof Object.getOwnPropertyDescriptor(real, key)?.value !== 'function') continue;
    exports[key] = refusing(`${key} of node:${name}`);
  }
  return exports;
}

/** The proxy is the prototype, because the bundler copies a module's own properties for an ESM importer. */
function refusedModule(name: string, importer: string | undefined): object {
  const members = new Proxy(CONSTANTS[name] ?? {}, {
    get(constants, key) {
      if (typeof key === 'symbol' || key in constants) return Reflect.get(constants, key);
      if (key === 'then' || key === '__esModule') return undefined;
      return refusing(`${name.startsWith('fivenines') ? '' : 'node:'}${name} (${key})`, importer);
    },
  });
  return Object.create(members);
}

/** What the bundle calls in place of the modules that it does not contain. */
export const moduleLoader = {
  builtin: (name: string, importer?: string): unknown => load(name) ?? refusedModule(name, importer),
  /** The program may catch these two errors: libraries fall back to JavaScript if an optional module cannot be loaded. */
  missing(name: string, importer: string): never {
    throw codedError('MODULE_NOT_FOUND', `Cannot find module '${name}', which ${importer} imports`);
  },
  addon(name: string, importer: string): never {
    const message = `native add-ons are not simulated; ${importer} loads one through '${name}'`;
    throw codedError('ERR_DLOPEN_DISABLED', message);
  },
};

/** `require` with a computed name, or from `createRequire`. The bundler cannot follow it. */
export function dynamicRequire(name: string): unknown {
  if (hostModule<{ isBuiltin(name: string): boolean }>('module').isBuiltin(name))
    return moduleLoader.builtin(name.replace(/^node:/, ''));
  if (name.endsWith('.node')) return moduleLoader.addon(name, host.entry);
  const message = `Cannot find module '${name}': a simulated program can load only modules that import or require names literally`;
  throw codedError('MODULE_NOT_FOUND', message);
}
