/** The entry of the guest runtime: installs Node's globals in a new context. */
import type { GuestControl } from '../system-calls.ts';
import { patchIntl, performance, virtualDate } from './clocks.ts';
import { console } from './console.ts';
import { installErrors } from './errors.ts';
import { loop, refuse, requireFunction, run, runTicks, uncaught } from './event-loop.ts';
import { host } from './host.ts';
import { receiveInput } from './input.ts';
import { dynamicRequire, moduleLoader } from './modules.ts';
import { deliverSignal, process } from './process.ts';
import { immediates, runImmediate, timers } from './timers.ts';

const globals = globalThis as unknown as Record<string, unknown>;
const resolved = Promise.resolve();

function queueMicrotask(callback: () => void): void {
  requireFunction(callback);
  resolved.then(() => {
    try {
      callback();
    } catch (error) {
      uncaught(error, 'uncaughtException');
    }
  });
}

function defineLazily(names: readonly string[], create: (name: string) => unknown): void {
  for (const name of names) {
    const set = (value: unknown): unknown => {
      Object.defineProperty(globals, name, { value, writable: true, configurable: true });
      return value;
    };
    Object.defineProperty(globals, name, { configurable: true, get: () => set(create(name)), set });
  }
}

/** The collector's timing differs from run to run, so nothing is ever seen to be collected. */
function hideCollector(): void {
  globals.WeakRef = class {
    readonly #target: object;
    constructor(target: object) {
      this.#target = target;
    }
    deref(): object {
      return this.#target;
    }
  };
  globals.FinalizationRegistry = class {
    register(): void {}
    unregister(): boolean {
      return false;
    }
  };
}

interface Wasm {
  Module: new (bytes: unknown) => object;
  Instance: new (module: object, imports: unknown) => object;
}

/** V8 would compile in the background, and answer after the simulation. */
function compileWasmAtOnce(wasm: Wasm): Wasm {
  return Object.assign(wasm, {
    compile: async (bytes: unknown) => new wasm.Module(bytes),
    async instantiate(source: object, imports: unknown) {
      if (source instanceof wasm.Module) return new wasm.Instance(source, imports);
      const module = new wasm.Module(source);
      return { module, instance: new wasm.Instance(module, imports) };
    },
  });
}

function installGlobals(): void {
  const { Intl: intl, WebAssembly: wasm } = globals;
  Object.assign(globals, host.shared, timers, { process, console, performance, queueMicrotask });
  Object.assign(globals, { global: globalThis, Date: virtualDate() });
  Math.random = () => host.random();
  Object.assign(Atomics, { wait: () => refuse('Atomics.wait'), waitAsync: () => refuse('Atomics.waitAsync') });
  installErrors();
  hideCollector();
  defineLazily(['Intl'], () => patchIntl(intl as typeof Intl));
  defineLazily(['WebAssembly'], () => compileWasmAtOnce(wasm as Wasm));
  defineLazily(['crypto'], () => require('./crypto.ts').webcrypto);
  defineLazily(['fetch', 'Headers', 'Response'], (name) =>
    host.sockets === undefined ? () => refuse(name) : require('./http/fetch.ts')[name],
  );
  defineLazily(['structuredClone'], () => require('./structured-clone.ts').structuredClone);
  defineLazily(
    ['AbortController', 'AbortSignal', 'EventTarget', 'Event', 'CustomEvent', 'DOMException'],
    (name) => require('./abort.ts')[name],
  );
}

installGlobals();

export const control: GuestControl = {
  ...{ run, runTicks, runImmediate, signal: deliverSignal, input: receiveInput },
  immediates: () => (loop.hasEnded ? 0 : immediates.length),
  isAlive: () => loop.references > 0,
  main(program) {
    program(dynamicRequire, moduleLoader).catch((error) => uncaught(error, 'uncaughtException'));
  },
  rejected(reason, promise) {
    if (!process.emit('unhandledRejection', reason, promise)) uncaught(reason, 'unhandledRejection');
  },
  drained(isFinal) {
    if (isFinal) process.exit();
    else process.emit('beforeExit', Number(process.exitCode ?? 0));
  },
};
