const { promisify } = require('node:util');
const timers = require('node:timers/promises');

const { log } = console;
process.nextTick(() => log('tick before a promise'));
Promise.resolve().then(() => {
  process.nextTick(() => log('tick from a promise'));
  queueMicrotask(() => log('microtask from a promise'));
});
log(require.main === module, __filename.endsWith('event-loop.cjs'), process.argv.slice(2));

setTimeout(
  async (argument) => {
    log('timer', argument);
    setTimeout(() => log('timer after the immediates'), 0);
    setImmediate(() => {
      log('first immediate');
      process.nextTick(() => log('tick between immediates'));
    });
    setImmediate(() => log('second immediate'));
    clearImmediate(setImmediate(() => log('cleared')));
    clearTimeout(Number(setTimeout(() => log('cleared'), 1)));
    await timers.setTimeout(5);
    let count = 0;
    for await (const value of timers.setInterval(1, 'interval')) if (++count === 3 || log(value)) break;
    log(await promisify(setTimeout)(1, 'promisified'));
    await timers
      .setTimeout(60_000, 0, { signal: AbortSignal.timeout(1) })
      .catch((error) => log(error.name, error.cause.name));
    const before = Date.now();
    while (Date.now() < before + 3) await timers.setImmediate();
    setTimeout(() => log('unreferenced'), 50_000).unref();
    process.once('uncaughtException', (error, origin) => log(origin, error.message));
    process.once('unhandledRejection', (reason) => log('rejected', reason));
    const late = Promise.reject(new Error('handled in the same turn'));
    process.nextTick(() => late.catch(() => {}));
    Promise.reject('alone');
    setImmediate(() => {
      throw new Error('caught by the listener');
    });
  },
  1,
  'argument',
);

process.once('beforeExit', () => setTimeout(() => log('work after beforeExit'), 1));
process.on('exit', (code) => log('exit', code));
process.exitCode = 3;
