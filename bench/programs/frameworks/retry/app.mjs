// A stateless front end that retries its store. The planted bug: without IDEMPOTENT, each attempt has a new idempotency key.
import { serve } from '@hono/node-server';
import { Hono } from 'hono';

async function callStore(path, body) {
  const key = crypto.randomUUID();
  for (let attempt = 1; ; attempt++) {
    const headers = { 'idempotency-key': process.env.IDEMPOTENT === 'true' ? key : crypto.randomUUID() };
    const options = { method: body === undefined ? 'GET' : 'POST', headers, body, signal: AbortSignal.timeout(200) };
    try {
      return await (await fetch(`http://db${path}`, options)).text();
    } catch (error) {
      if (attempt === 3) throw error;
      console.log('retrying after', error.name);
    }
  }
}

const app = new Hono();
app.get('/:key', async (c) => c.text(await callStore(c.req.path)));
app.post('/:key', async (c) => c.text(await callStore(c.req.path, await c.req.text())));
app.onError((error, c) => c.text(error.message, 503));
serve({ fetch: app.fetch, port: 80 });
