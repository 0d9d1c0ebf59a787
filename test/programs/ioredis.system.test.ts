/** The unmodified client ioredis on one node, and a small RESP server on another. */
import { createRequire } from 'node:module';
import { expect, it } from 'vitest';
import { codeOf, startProgram } from './simulate.ts';

const IOREDIS = createRequire(import.meta.url).resolve('ioredis');

/** Its values contain no line breaks. Like an old Redis, it does not know HELLO. */
const SERVER = `const values = new Map();
  const bulk = (text) => (text === undefined ? '$-1' : '$' + Buffer.byteLength(text) + '\\r\\n' + text);
  const COMMANDS = {
    info: () => bulk('loading:0'),
    get: (key) => bulk(values.get(key)),
    set: (key, value) => values.set(key, value) && '+OK',
    incr: (key) => ':' + values.set(key, String(Number(values.get(key) ?? 0) + 1)).get(key),
  };
  require('node:net').createServer((socket) => {
    const lines = [];
    require('node:readline').createInterface({ input: socket }).on('line', (line) => {
      if (lines.push(line) <= 2 * lines[0].slice(1)) return;
      const [, name, ...words] = lines.splice(0).filter((_, index) => index % 2 === 0);
      socket.write((COMMANDS[name.toLowerCase()]?.(...words) ?? '-ERR unknown command ' + name) + '\\r\\n');
    });
  }).listen(6379);`;

const CLIENT = `const Redis = require(${JSON.stringify(IOREDIS)});
  const redis = new Redis('redis://n1').on('error', () => {}).on('ready', () => console.log('ready'));
  (async () => {
    console.log(await redis.set('a', 'größe'), await redis.get('a'), await redis.get('b'));
    console.log(JSON.stringify(await redis.pipeline().incr('n').incr('n').exec()));
    console.log(await redis.lpush('list', 1).catch(String));
    await new Promise((resolve) => redis.once('close', resolve));
    console.log(await redis.incr('n'));
    redis.disconnect();
  })();`;

it('sends commands and pipelines, and reconnects to a server that has restarted', async () => {
  const code = await codeOf({
    'main.cjs': "if (process.env.HOSTNAME === 'n1') require('./server.cjs'); else require('./client.cjs');",
    'server.cjs': SERVER,
    'client.cjs': CLIENT,
  });
  const { instances, cluster, runFor } = startProgram(code, { nodes: 2 });
  runFor(1);
  cluster.crash(0);
  runFor(1);
  cluster.restart(0);
  runFor(30);
  expect(instances[1].ends).toMatchObject([{ reason: 'exit', code: 0 }]);
  expect(instances[1].stdout.trim().split('\n')).toEqual([
    ...['ready', 'OK größe null', '[[null,1],[null,2]]', 'ReplyError: ERR unknown command lpush'],
    ...['ready', '1'],
  ]);
});
