import { codedError } from './errors.ts';

/** The port as a number. Throws as Node does if it is none. */
export function validPort(port: unknown, allowsZero = true): number {
  const number =
    typeof port === 'number' || (typeof port === 'string' && port.trim() !== '') ? Number(port) : Number.NaN;
  if (Number.isInteger(number) && number >= (allowsZero ? 0 : 1) && number < 65_536) return number;
  const message = `Port should be ${allowsZero ? '>=' : '>'} 0 and < 65536. Received ${String(port)}.`;
  throw codedError('ERR_SOCKET_BAD_PORT', message, RangeError);
}
