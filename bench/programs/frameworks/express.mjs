import { Readable } from 'node:stream';
import express from 'express';
import { exercise, log, pause, requestId } from './exercise.mjs';

const app = express();
app.use((req, _res, next) => requestId.run(req.get('x-request'), next));
app.use(express.json());
app.get('/items/:id', async (req, res) => {
  await pause(2);
  log.info('found');
  res.cookie('a', '1').cookie('b', '2').json({ id: req.params.id, query: req.query });
});
app.post('/items', (req, res) => res.status(201).json(req.body));
app.get('/stream', (_req, res) => Readable.from(['one', 'two']).pipe(res));
app.get('/old', (_req, res) => res.redirect('/items/1'));
app.get('/broken', () => Promise.reject(new Error('broken')));
app.use((error, _req, res, _next) => res.status(error.status ?? 500).send(error.name));
const server = app.listen(0, '127.0.0.1', () => exercise(server.address().port));
