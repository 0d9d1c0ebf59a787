import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks';
import channels from 'node:diagnostics_channel';
import fs from 'node:fs';
import http from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { attempt, LOOPBACK, listen } from './_helpers.mjs';

const storage = new AsyncLocalStorage();
const server = http.createServer((_, response) => response.end(String(storage.getStore())));
const port = await storage.run('listener', () => listen(server));
const inCallback = (start) => new Promise((resolve) => start(() => resolve(storage.getStore())));

async function follow() {
  const seen = [];
  for (const start of [setTimeout, setImmediate, process.nextTick, queueMicrotask, (done) => fs.stat('.', done)])
    seen.push(await inCallback(start));
  // biome-ignore lint/suspicious/noThenProperty: a thenable must keep the context too.
  await { then: (resolve) => setTimeout(resolve, 1) };
  seen.push(await inCallback((done) => http.get({ host: LOOPBACK, port }, (res) => res.resume().on('end', done))));
  seen.push(await inCallback((done) => http.get({ host: LOOPBACK, port }, (res) => done(res.resume()))));
  seen.push(await (await fetch(`http://${LOOPBACK}:${port}`)).text());
  return [...seen, storage.exit(() => storage.getStore()), storage.getStore()].join();
}
console.log(await Promise.all(['a', 'b'].map((name) => storage.run(name, follow))), storage.getStore());
console.log(await storage.run('on a reused connection', follow));
const bound = storage.run('bound', () => AsyncResource.bind(() => storage.getStore()));
const snapshot = storage.run('snapshot', AsyncLocalStorage.snapshot);
console.log(
  storage.run('other', bound),
  snapshot(() => storage.getStore()),
);
setTimeout(() => storage.enterWith('entered'), 1);
await sleep(5);
console.log('after another event', storage.getStore());
server.close();

const tracing = channels.tracingChannel('work');
console.log(channels.channel('a').hasSubscribers, tracing.hasSubscribers);
channels.subscribe('a', console.log);
channels.channel('a').publish({ message: 1 });
console.log(channels.unsubscribe('a', console.log), channels.hasSubscribers('a'));
const phases = ['start', 'end', 'asyncStart', 'asyncEnd', 'error'];
tracing.subscribe(Object.fromEntries(phases.map((phase) => [phase, ({ result }) => console.log(phase, result)])));
tracing.start.bindStore(storage, ({ id }) => id);
await attempt('sync', () => tracing.traceSync(() => storage.getStore(), { id: 1 }));
await attempt('promise', () => tracing.tracePromise(() => Promise.reject(new RangeError('failed')), { id: 2 }));
tracing.traceCallback(setImmediate, 0, { id: 3 }, null, console.log, null, 'called');
