/** `Date` and `Intl` on the virtual clock. Time does not advance during an event. */
import { host, resets } from './host.ts';

let started = host.now();

/** Microseconds since the process started. */
export const uptime = (): number => host.now() - started;

const now = (): number => Math.floor(host.wallClock());

export let timeOrigin = host.wallClock();

resets.push(() => {
  started = host.now();
  timeOrigin = host.wallClock();
});

export function virtualDate(): unknown {
  const RealDate = globalThis.Date;
  // biome-ignore lint/suspicious/noShadowRestrictedNames: the program sees this name.
  function Date(...args: unknown[]): unknown {
    if (new.target === undefined) return new RealDate(now()).toString();
    return Reflect.construct(RealDate, args.length === 0 ? [now()] : args, new.target);
  }
  Date.prototype = RealDate.prototype;
  RealDate.prototype.constructor = Date;
  return Object.assign(Date, { now, parse: RealDate.parse, UTC: RealDate.UTC });
}

/** Without an argument, these two format the present time. */
export function patchIntl(intl: typeof Intl): typeof Intl {
  const { prototype } = intl.DateTimeFormat;
  const { formatToParts } = prototype;
  const format = Object.getOwnPropertyDescriptor(prototype, 'format')?.get as () => (date: unknown) => string;
  prototype.formatToParts = function (date = now()) {
    return formatToParts.call(this, date);
  };
  Object.defineProperty(prototype, 'format', {
    get() {
      return (date: unknown = now()) => format.call(this)(date);
    },
  });
  return intl;
}
