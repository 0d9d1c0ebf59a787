import { once } from 'node:events';
import fs from 'node:fs';
import fsp from 'node:fs/promises';
import { promisify } from 'node:util';
import { attempt } from './_helpers.mjs';

fs.mkdirSync('a/b', { recursive: true });
fs.writeFileSync('a/file', 'content');
const CALLS = [
  ['readFile', 'a/file', 'utf8'],
  ['readFile', 'missing'],
  ['readFile', 'a'],
  ['readFile', 'a/file/below'],
  ['writeFile', 'missing/file', ''],
  ['writeFile', 'a', ''],
  ['writeFile', 'a/file', '', { flag: 'wx' }],
  ['writeFile', 'a/file', 5],
  ['appendFile', 'log', 'line', { flush: true }],
  ['copyFile', 'log', 'copy'],
  ['copyFile', 'missing', 'copy'],
  ['truncate', 'copy', 6],
  ['readFile', 'copy'],
  ['mkdir', 'a'],
  ['mkdir', 'a', { recursive: true }],
  ['mkdir', 'x/y'],
  ['rmdir', 'a'],
  ['rmdir', 'a/file'],
  ['unlink', 'missing'],
  ['rename', 'missing', 'other'],
  ['rename', 'a/file', 'a/b'],
  ['rename', 'a', 'a/b/c'],
  ['rename', 'a/b', 'a/file'],
  ['rename', 'copy', 'a/moved'],
  ['readdir', 'a'],
  ['readdir', 'a/file'],
  ['stat', 'missing'],
  ['access', 'missing'],
  ['rm', 'a'],
  ['rm', 'missing', { force: true }],
];
for (const [name, ...args] of CALLS) {
  await attempt(`${name}Sync ${args[0]}`, () => fs[`${name}Sync`](...args));
  await attempt(`${name} ${args[0]}`, () => promisify(fs[name])(...args));
  await attempt(`promises.${name} ${args[0]}`, () => fsp[name](...args));
}
await fsp.rename('missing', 'other').catch((error) => console.log(error.message, error.path, error.dest));

const fd = fs.openSync('data', 'w+');
console.log(fs.writeSync(fd, 'héllo'), fs.writeSync(fd, Buffer.from('world'), 1, 2, 10), fs.writeSync(fd, '!'));
fs.fsyncSync(fd);
fs.unlinkSync('data');
const buffer = Buffer.alloc(16);
console.log(fs.readSync(fd, buffer, 0, 16, 0), buffer, fs.fstatSync(fd).size, fs.existsSync('data'));
console.log(await promisify(fs.read)(fd, Buffer.alloc(2), 0, 2, 1));
fs.closeSync(fd);
await attempt('closed', () => fs.closeSync(fd));

const handle = await fsp.open('log', 'a+');
await handle.write('!', 0);
await handle.truncate(2);
await handle.appendFile('end');
await handle.datasync();
console.log({ ...(await handle.read(Buffer.alloc(8), 0, 8, 0)) }, (await handle.stat()).isFile());
await handle.close();
await handle.sync().catch((error) => console.log(error.code));
const folder = await fsp.open('a', 'r');
await folder.sync();
await attempt('write to a reader', () => folder.write('a'));
await folder.close();

await once(fs.createWriteStream('lines').end('one\ntwo\n'), 'close');
console.log(await fs.createReadStream('lines', { start: 1, end: 4, encoding: 'utf8' }).toArray());
for await (const line of (await fsp.open('lines')).readLines()) console.log(line);
await attempt('stream', () => fs.createReadStream('missing').toArray());
console.log(fs.readdirSync('a', { withFileTypes: true }).map((entry) => `${entry.name} ${entry.isDirectory()}`));
await fsp.rm('a', { recursive: true });
console.log(fs.readdirSync('.'));
