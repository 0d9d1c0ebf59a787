// A correct store of counters. It applies each idempotency key once, and replaces its file before it answers.
import fs from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const state = fs.existsSync('state') ? JSON.parse(fs.readFileSync('state', 'utf8')) : { values: {}, applied: {} };
const folder = fs.openSync('.');

createServer(async (request, response) => {
  const body = await text(request).catch(() => undefined);
  const id = request.headers['idempotency-key'];
  if (request.method === 'POST' && body !== undefined && !state.applied[id]) {
    state.applied[id] = true;
    state.values[request.url] = (state.values[request.url] ?? 0) + Number(body);
    fs.writeFileSync('next', JSON.stringify(state), { flush: true });
    fs.renameSync('next', 'state');
    fs.fsyncSync(folder);
  }
  response.end(JSON.stringify(state.values[request.url] ?? 0));
}).listen(80);
