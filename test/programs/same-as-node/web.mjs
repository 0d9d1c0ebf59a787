import { once } from 'node:events';
import http from 'node:http';
import { finished, isErrored, Readable, Writable } from 'node:stream';
import { buffer, text } from 'node:stream/consumers';
import { attempt, LOOPBACK, listen } from './_helpers.mjs';

let finishStream;
const server = http.createServer(async (request, response) => {
  if (request.url === '/stream') {
    finishStream = () => response.end('second');
    return response.write('first');
  }
  response.setHeader('set-cookie', ['a=1', 'b=2']).setHeader('content-type', request.headers['content-type'] ?? 'none');
  response.end(await buffer(request));
});
const url = `http://${LOOPBACK}:${await listen(server)}`;
const echo = (body) => fetch(new Request(url, { method: 'post', body, duplex: 'half' }));

const form = new FormData();
form.append('näme"', 'välue');
form.append('file', new Blob(['\r\n--', Uint8Array.of(255)], { type: 'a/b' }), 'x.bin');
for (const [name, value] of await (await echo(form)).formData())
  console.log(name, typeof value === 'string' ? value : [value.name, value.type, await value.arrayBuffer()]);
for (const body of ['é', new URLSearchParams('a=1 2'), new Blob(['b']).stream(), Readable.from([Buffer.from('c')])]) {
  const response = await echo(body);
  const copy = response.clone();
  console.log(response.headers.get('content-type'), response.headers.getSetCookie(), await copy.text());
  console.log(response.bodyUsed, (await response.blob()).size, response.bodyUsed);
  await attempt('again', () => response.text());
}
for await (const part of (await fetch(`${url}/stream`)).body.pipeThrough(new TextDecoderStream())) {
  console.log(part);
  if (part === 'first') finishStream();
}
await (await fetch(`${url}/stream`)).body.cancel();
server.close();
server.closeAllConnections();

console.log(await text(Readable.fromWeb(Readable.toWeb(Readable.from([Buffer.from('there and back')])))));
const sink = new Writable({ write: (chunk, _, done) => done(console.log(String(chunk))) });
await new Response('piped').body.pipeTo(Writable.toWeb(sink));
const failing = new ReadableStream({ start: (output) => void setTimeout(() => output.error(new Error('cut')), 1) });
console.log((await new Promise((resolve) => finished(failing, resolve))).message, isErrored(failing));
console.log([...Response.json(1).headers], Response.redirect('http://a/').status, String(new File([], 'a')));
await attempt('status', () => new Response('', { status: 204 }));
await attempt('header', () => new Headers({ 'a b': 'c' }));
await attempt('get', () => new Request('http://a/', { body: 'b' }));

const { subtle } = crypto;
const [bytes, hex] = [Buffer.from('data'), (value) => Buffer.from(value).toString('hex')];
const key = await subtle.importKey('raw', bytes, { name: 'HMAC', hash: 'SHA-256' }, false, ['sign', 'verify']);
const signature = await subtle.sign('HMAC', key, bytes);
console.log(
  hex(await subtle.digest('SHA-1', bytes)),
  hex(signature),
  await subtle.verify('HMAC', key, signature, bytes),
);
const password = await subtle.importKey('raw', bytes, 'PBKDF2', false, ['deriveKey']);
const stretching = { name: 'PBKDF2', hash: 'SHA-256', salt: bytes, iterations: 2 };
const aes = { name: 'AES-GCM', length: 128, iv: new Uint8Array(12) };
const derived = await subtle.deriveKey(stretching, password, aes, true, ['encrypt', 'decrypt']);
const sealed = await subtle.encrypt(aes, derived, bytes);
console.log(hex(sealed), hex(await subtle.decrypt(aes, derived, sealed)), derived.algorithm);
console.log(await subtle.decrypt(aes, derived, signature).catch(({ name }) => name));

const { port1, port2 } = new MessageChannel();
port1.postMessage({ sent: [1] });
console.log(await once(port2, 'message'));
port1.close();
performance.mark('start', { startTime: 1 });
console.log(performance.measure('span', { start: 'start', end: 3 }).duration);
