// What the four servers share: a pino logger that knows the current request, and a client that prints every answer.
import { AsyncLocalStorage } from 'node:async_hooks';
import pino from 'pino';
import { request, fetch as undiciFetch } from 'undici';

export const requestId = new AsyncLocalStorage();
export const logOptions = { base: null, timestamp: false, mixin: () => ({ request: requestId.getStore() }) };
export const log = pino(logOptions, pino.destination({ sync: true }));
export const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

const json = { 'content-type': 'application/json' };
const REQUESTS = [
  ['/items/7?fields=a'],
  ['/items/7', { method: 'HEAD' }],
  ['/items', { method: 'POST', headers: json, body: '{"name":"größe"}' }],
  ['/items', { method: 'POST', headers: json, body: '{"name":' }],
  ['/stream'],
  ['/old', { redirect: 'manual' }],
  ['/broken'],
  ['/absent'],
];

const CLIENTS = {
  async request(url, options) {
    const { statusCode, headers, body } = await request(url, options);
    return [statusCode, Object.entries(headers).sort(), await body.text()];
  },
  undici: (url, options) => undiciFetch(url, options).then(describe),
  fetch: (url, options) => fetch(url, options).then(describe),
};

const describe = async (response) => [response.status, [...response.headers], await response.text()];

export async function exercise(port) {
  for (const [client, send] of Object.entries(CLIENTS)) {
    for (const [path, options = {}] of REQUESTS) {
      const headers = { ...options.headers, 'x-request': `${client} ${path}` };
      const [status, answered, body] = await send(`http://127.0.0.1:${port}${path}`, { ...options, headers });
      log.info({ client, path, status, headers: answered.filter(([name]) => name !== 'date'), body });
    }
  }
  process.exit(0);
}
