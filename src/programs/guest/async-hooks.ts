/** `AsyncLocalStorage` and `AsyncResource`. The stores are an immutable map, `loop.context`, which callbacks and promises carry along. */
import { type AsyncContext, callIn, loop } from './event-loop.ts';
import { type Callback, host } from './host.ts';

let isFollowing = false;

function followPromises(): void {
  if (isFollowing) return;
  isFollowing = true;
  const contexts = new WeakMap<object, AsyncContext>();
  host.followPromises({
    created(promise) {
      if (loop.context !== undefined) contexts.set(promise, loop.context);
    },
    before(promise) {
      loop.context = contexts.get(promise);
    },
    after() {
      loop.context = undefined;
    },
  });
}

export class AsyncResource {
  readonly #context = loop.context;

  runInAsyncScope(callback: Callback, self?: unknown, ...args: unknown[]): unknown {
    return callIn(this.#context, callback, self, args);
  }

  bind(callback: Callback, self?: unknown): Callback {
    const context = this.#context;
    function bound(this: unknown, ...args: unknown[]): unknown {
      return callIn(context, callback, self ?? this, args);
    }
    return Object.defineProperty(bound, 'length', { value: callback.length });
  }

  emitDestroy(): this {
    return this;
  }

  static bind(callback: Callback, _type?: string, self?: unknown): Callback {
    return new AsyncResource().bind(callback, self);
  }
}

export class AsyncLocalStorage {
  /** `disable` replaces it, which hides the stores of all contexts. */
  #key = {};

  getStore(): unknown {
    return loop.context?.get(this.#key);
  }

  run(store: unknown, callback: Callback, ...args: unknown[]): unknown {
    const before = this.getStore();
    this.enterWith(store);
    try {
      return callback(...args);
    } finally {
      this.enterWith(before);
    }
  }

  exit(callback: Callback, ...args: unknown[]): unknown {
    return this.run(undefined, callback, ...args);
  }

  enterWith(store: unknown): void {
    followPromises();
    loop.context = new Map(loop.context).set(this.#key, store);
  }

  disable(): void {
    this.#key = {};
  }

  static bind(callback: Callback): Callback {
    return AsyncResource.bind(callback);
  }

  static snapshot(): Callback {
    return AsyncResource.bind((callback: Callback, ...args: unknown[]) => callback(...args));
  }
}
