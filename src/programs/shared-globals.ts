/**
 * The globals that guests share with the host. They are synchronous and do no I/O. Sharing them makes a new context cheap, and lets
 * buffers cross the interface. The typed arrays are shared too, so that a `Buffer` is an instance of the guest's `Uint8Array`.
 */
import { Buffer as NodeBuffer } from 'node:buffer';

/** Node's `Buffer`, except that new memory is always zeroed: its former content would differ from run to run. */
function deterministicBuffer(): unknown {
  function Buffer(value: string | number, ...rest: []): NodeBuffer {
    return typeof value === 'number' ? NodeBuffer.alloc(value) : NodeBuffer.from(value, ...rest);
  }
  for (const key of Reflect.ownKeys(NodeBuffer)) {
    if (!Object.hasOwn(Buffer, key))
      Object.defineProperty(Buffer, key, Object.getOwnPropertyDescriptor(NodeBuffer, key) as PropertyDescriptor);
  }
  Buffer.prototype = NodeBuffer.prototype;
  Buffer.allocUnsafe = (size: number) => NodeBuffer.allocUnsafe(size).fill(0);
  Buffer.allocUnsafeSlow = (size: number) => NodeBuffer.alloc(size);
  return Object.setPrototypeOf(Buffer, Uint8Array);
}

export const SHARED_GLOBALS: Readonly<Record<string, unknown>> = {
  Buffer: deterministicBuffer(),
  URL,
  URLSearchParams,
  TextEncoder,
  TextDecoder,
  atob,
  btoa,
  ArrayBuffer,
  DataView,
  Uint8Array,
  Uint8ClampedArray,
  Uint16Array,
  Uint32Array,
  BigUint64Array,
  Int8Array,
  Int16Array,
  Int32Array,
  BigInt64Array,
  Float32Array,
  Float64Array,
};

export const HOST_ERRORS = { Error, TypeError, RangeError, SyntaxError, URIError } as Record<string, ErrorConstructor>;
