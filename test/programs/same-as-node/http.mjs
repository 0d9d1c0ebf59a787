import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import { attempt, events, LOOPBACK, listen } from './_helpers.mjs';

const ROUTES = {
  async '/echo'(request, response) {
    const { host, ...headers } = request.headers;
    response.end(JSON.stringify([request.method, request.httpVersion, headers, (await request.toArray()).join('')]));
  },
  '/chunks'(_, response) {
    response.writeHead(201, { 'Set-Cookie': ['a=1', 'b=2'], 'X-Twice': ['a', 'b'] }).write('one');
    setTimeout(() => response.end('two'), 2);
  },
  '/empty': (_, response) => response.writeHead(204).end(),
  '/moved': (_, response) => response.writeHead(302, { location: '/json' }).end(),
  '/json': (_, response) => response.setHeader('content-type', 'application/json').end('{"a":[1]}'),
  '/hang-up': (request) => request.socket.destroy(),
  '/cut': (request, response) => response.write('half', () => setTimeout(() => request.socket.destroy(), 20)),
  '/never'() {},
  '/slow': (_, response) => setTimeout(() => response.end('slow'), 10),
  async '/body'(request, response) {
    response.end(`${request.method} ${request.headers['content-type']} ${(await request.toArray()).join('')}`);
  },
};
const server = http.createServer((request, response) => ROUTES[request.url](request, response));
const port = await listen(server);
const url = (path) => `http://${LOOPBACK}:${port}${path}`;

async function request(path, options = {}, send = (sent) => sent.end()) {
  const sent = http.request(url(path), options);
  let received = '';
  sent.on('response', (response) => {
    const { date, ...headers } = response.headers;
    const head = `${response.statusCode} ${response.statusMessage} ${JSON.stringify(headers)}`;
    received = events(response, 'data end aborted error').then((seen) => `${head}\n  ${seen}`);
  });
  const seen = events(sent, 'socket finish response timeout error');
  send(sent);
  console.log(`${path}: ${await seen}; reused: ${sent.reusedSocket}\n  ${await received}`);
}

await request('/echo');
await request('/echo', { method: 'POST', headers: { 'X-Own': 1 } }, (sent) => sent.end('whole'));
await request('/echo', { method: 'PUT', agent: false }, (sent) => sent.end('b', sent.write('a') && undefined));
await request('/chunks');
await request('/empty');
await request('/json', { method: 'HEAD', agent: false });
await request('/hang-up', { agent: false });
await request('/cut', { agent: false });
await request('/never', { agent: false, timeout: 100 }, (sent) => sent.on('timeout', () => sent.destroy()).end());
const abort = new AbortController();
server.once('request', () => abort.abort());
await request('/never', { agent: false, signal: abort.signal });
await attempt('header', () => http.request(url('/'), { headers: { 'a b': 1 } }));
await attempt('protocol', () => http.request(`ftp://${LOOPBACK}`));

async function raw(text) {
  const chunks = await net
    .connect(port, LOOPBACK)
    .on('connect', function () {
      this.write(text);
    })
    .toArray();
  console.log(JSON.stringify(chunks.join('').replace(/Date: .*\r\n/g, '')));
}
await raw('GET /slow HTTP/1.1\r\nHost: a\r\n\r\nGET /json HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n');
await raw('GET /slow HTTP/1.0\r\n\r\n');
await raw('nonsense\r\n\r\n');

const abandoned = http.get(url('/never'), { agent: false }).on('error', () => {});
const [incoming, outgoing] = await once(server, 'request');
abandoned.destroy();
console.log('abandoned:', await Promise.all([events(incoming, 'aborted error'), events(outgoing, 'finish')]));

const moved = await fetch(url('/moved'));
console.log(moved.status, moved.ok, moved.redirected, moved.headers.get('Content-Type'), await moved.json());
await attempt('twice', () => moved.text());
console.log(await (await fetch(url('/body'), { method: 'POST', body: 'text' })).text());
console.log((await fetch(url('/moved'), { redirect: 'manual' })).status);
const failure = (error) => console.log(error.name, error.message, error.cause?.code);
await fetch(url('/hang-up')).catch(failure);
await (await fetch(url('/cut'))).text().catch(failure);
await fetch(url('/never'), { signal: AbortSignal.timeout(20) }).catch(failure);
server.closeAllConnections();
await once(server.close(), 'close');
await new Promise((resolve) => setTimeout(resolve, 50));
await fetch(url('/json')).catch(failure);
await request('/json', { agent: false });
