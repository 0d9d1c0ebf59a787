import { json } from 'node:stream/consumers';
import Koa from 'koa';
import { exercise, log, pause, requestId } from './exercise.mjs';

const app = new Koa({ asyncLocalStorage: true });
app.on('error', (error) => log.warn(error.name));
app.use((ctx, next) => requestId.run(ctx.get('x-request'), next));
app.use(async (ctx) => {
  if (ctx.path === '/items/7') {
    await pause(2);
    log.info({ isCurrent: app.currentContext === ctx }, 'found');
    ctx.cookies.set('a', '1').set('b', '2');
    ctx.body = { id: '7', query: ctx.query };
  } else if (ctx.path === '/items') {
    ctx.body = await json(ctx.req).catch(() => ctx.throw(400));
    ctx.status = 201;
  } else if (ctx.path === '/stream') ctx.body = new Blob(['one', 'two']).stream();
  else if (ctx.path === '/old') ctx.redirect('/items/1');
  else if (ctx.path === '/broken') throw new Error('broken');
});
const server = app.listen(0, '127.0.0.1', () => exercise(server.address().port));
