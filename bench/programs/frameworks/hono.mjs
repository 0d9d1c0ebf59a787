import { serve } from '@hono/node-server';
import { Hono } from 'hono';
import { setCookie } from 'hono/cookie';
import { etag } from 'hono/etag';
import { streamText } from 'hono/streaming';
import { exercise, log, pause, requestId } from './exercise.mjs';

const app = new Hono();
app.use((c, next) => requestId.run(c.req.header('x-request'), next));
app.get('/items/:id', etag(), async (c) => {
  await pause(2);
  log.info('found');
  setCookie(c, 'a', '1');
  setCookie(c, 'b', '2');
  return c.json({ id: c.req.param('id'), query: c.req.query() });
});
app.post('/items', async (c) => c.json(await c.req.json(), 201));
app.get('/stream', (c) =>
  streamText(c, async (stream) => {
    await stream.write('one');
    await stream.sleep(5);
    await stream.write('two');
  }),
);
app.get('/old', (c) => c.redirect('/items/1'));
app.get('/broken', () => Promise.reject(new Error('broken')));
app.onError((error, c) => c.text(error.name, 500));
serve({ fetch: app.fetch, port: 0, hostname: '127.0.0.1' }, ({ port }) => exercise(port));
