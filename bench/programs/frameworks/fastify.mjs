import { Readable } from 'node:stream';
import Fastify from 'fastify';
import { exercise, log, logOptions, pause, requestId } from './exercise.mjs';

const app = Fastify({ logger: { ...logOptions, level: 'fatal' } });
const body = { type: 'object', required: ['name'], properties: { name: { type: 'string' } } };
app.addHook('onRequest', (request, _reply, done) => requestId.run(request.headers['x-request'], done));
app.get('/items/:id', async ({ params, query }, reply) => {
  await pause(2);
  log.info('found');
  reply.header('set-cookie', ['a=1', 'b=2']);
  return { id: params.id, query };
});
app.post('/items', { schema: { body, response: { 201: body } } }, (request, reply) =>
  reply.code(201).send(request.body),
);
app.get('/stream', (_request, reply) => reply.send(Readable.from(['one', 'two'])));
app.get('/old', (_request, reply) => reply.redirect('/items/1'));
app.get('/broken', () => Promise.reject(new Error('broken')));
await app.listen({ port: 0, host: '127.0.0.1' });
await exercise(app.server.address().port);
