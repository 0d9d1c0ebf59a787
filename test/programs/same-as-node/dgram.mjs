import dgram from 'node:dgram';
import { once } from 'node:events';
import { promisify } from 'node:util';
import { attempt, LOOPBACK } from './_helpers.mjs';

const server = dgram.createSocket('udp4', (data, from) => server.send(['echo ', data], from.port, from.address));
await once(server.bind(0, LOOPBACK), 'listening');
const { port, ...rest } = server.address();
console.log(rest);

const client = dgram.createSocket({ type: 'udp4' });
client.bind({ port: 0, address: LOOPBACK });
client.send(Buffer.from('a datagram'), 2, 4, port, LOOPBACK);
const [data, from] = await once(client, 'message');
console.log(String(data), from.address, from.family, from.size, from.port === port);

const send = promisify(client.send.bind(client));
await attempt('too large', () => send(Buffer.alloc(70_000), port, LOOPBACK));
await attempt('bad port', () => client.send('a', 0, LOOPBACK));
await attempt('bind twice', () => client.bind(0, LOOPBACK));
const rival = dgram.createSocket('udp4');
await attempt('port in use', () => once(rival.bind(port, LOOPBACK), 'listening'));
rival.close();

client.connect(port, LOOPBACK);
await once(client, 'connect');
client.send('connected');
console.log(String((await once(client, 'message'))[0]));
await once(client.close(), 'close');
await attempt('closed', () => client.send('a', port, LOOPBACK));
server.unref();
