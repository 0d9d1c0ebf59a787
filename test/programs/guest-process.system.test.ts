import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { bundleProgram } from '../../src/programs/bundle/bundle-program.ts';
import { codeOf, inFolder, simulate, startProgram } from './simulate.ts';

describe('bundling', () => {
  it('joins TypeScript, ESM, CommonJS, JSON and packages, and keeps each file strict or sloppy', async () => {
    const { stdout } = await simulate({
      'main.ts': `import sloppy from 'sloppy'; import strict from './strict.cjs'; import data from './data.json';
        enum Role { Leader = 4 }
        const role: Role = await Promise.resolve(Role.Leader);
        console.log(role, sloppy(), strict(), data.a, import.meta.url);`,
      'strict.cjs': `// A comment.\n'use strict';\nmodule.exports = () => [(function () { return this; })(), __dirname];`,
      'data.json': '{"a": 1}',
      'node_modules/sloppy/index.js': `if (!module.parent || require.main === module) throw new Error('not main');
        let fallback; try { require('not-installed'); } catch (error) { fallback = error.code; }
        module.exports = () => { leaked = fallback; return leaked; };`,
    });
    expect(stdout).toBe("4 MODULE_NOT_FOUND [ undefined, '/app' ] 1 file:///app/main.ts\n");
  });

  it.each([
    ['const = 1;', /main\.mjs cannot be bundled[\s\S]*main\.mjs:1:7/],
    ["import 'absent';", /main\.mjs imports absent, which is not installed/],
  ])('refuses %s', async (source, message) => {
    await expect(codeOf(source)).rejects.toThrow(message);
  });
});

describe('a simulated process', () => {
  const RANDOM = `import { randomUUID } from 'node:crypto';
    globalThis.count = (globalThis.count ?? 0) + 1;
    setTimeout(() => console.log(count, performance.now(), new Date().getUTCFullYear(), Math.random(), randomUUID(),
      new Intl.DateTimeFormat('en', { year: 'numeric', timeZone: 'UTC' }).format(), Buffer.allocUnsafe(2)), 30_000);`;

  it('has virtual clocks, seeded randomness and fresh globals', async () => {
    const code = await codeOf(RANDOM);
    const [first, again, other] = [1, 1, 2].map((seed) => {
      const { instances, runFor } = startProgram(code, { seed });
      runFor(31);
      return instances[0].stdout;
    });
    expect(first).toMatch(/^1 30000(\.\d+)? 2025 0\.\d+ [\da-f-]{36} 2025 <Buffer 00 00>\n$/);
    expect(again).toBe(first);
    expect(other).not.toBe(first);
  });

  it.each([
    [
      'uncaught-exception',
      'setTimeout(function late() {\n  null.x;\n}, 5);',
      /TypeError[^\n]*\n {4}at [\w.]*late \(main\.mjs:2:\d+\)$/,
    ],
    ['uncaught-exception', "import assert from 'node:assert';\nassert.equal(1, 2);", /1 == 2\n {4}at .*main\.mjs:2:/],
    ['uncaught-exception', "import net from 'node:net';\nnet.connect(9, 'n1');", /ECONNREFUSED[^\n]*\n.*main\.mjs:2:/],
    [
      'unhandled-rejection',
      'async function f() {\n  await 1;\n  throw new Error("lost");\n}\nf();',
      /lost\n {4}at f \(main\.mjs:3:9\)/,
    ],
    [
      'endless-loop',
      'function spin() {\n  for (;;) try { while (true); } catch {}\n}\nspin();',
      /at spin \(main\.mjs:2:/,
    ],
    ['endless-loop', 'const again = () => Promise.resolve().then(() => void again());\nagain();', /main\.mjs:1:/],
    ['endless-loop', 'const again = () => process.nextTick(again);\nagain();', /main\.mjs:1:/],
    ['message-storm', 'const split = () => { setTimeout(split); setTimeout(split); };\nsplit();', /more than 2,000/],
  ])('reports an %s: %s', async (reason, source, detail) => {
    const { ends } = await simulate(source, { limits: { steps: 50_000, eventsPerSecond: 2000 } });
    expect(ends).toMatchObject([{ reason, detail: expect.stringMatching(detail) }]);
  });

  it('runs nothing after process.exit, even if the program catches it', async () => {
    const { stdout, end } = await simulate(`setTimeout(() => console.log('timer'));
      Promise.resolve().then(() => console.log('microtask'));
      try { process.exit(2); } catch { console.log('caught'); }`);
    expect([stdout, end]).toMatchObject(['', { reason: 'exit', code: 2 }]);
  });

  it.each([
    ["import { spawn } from 'node:child_process'; export default () => spawn('true');", 'node:child_process (spawn)'],
    ["import * as t from 'worker_threads'; export default () => new t.Worker('');", 'node:worker_threads (Worker)'],
    ["import tls from 'node:tls'; export default () => tls.createServer();", 'node:tls (createServer)'],
    ["import fs from 'node:fs'; export default () => fs.watch('.');", 'watch of node:fs'],
  ])('names the module and the importer of what it cannot simulate: %s', async (library, what) => {
    const { stdout, end } = await simulate({
      'main.mjs':
        "import use from './lib/use.mjs'; console.log('imported'); try { use(); } catch { console.log('caught'); }",
      'lib/use.mjs': library,
    });
    expect(stdout).toBe('imported\n');
    expect(end.reason).toBe('unsupported-module');
    expect(end.detail).toContain(`${what} is not simulated; lib/use.mjs imports it`);
  });

  it.each([
    ['main.mjs', "setTimeout(() => setImmediate(log, 'a'), 20); setTimeout(log, 20, 'b');", ['ab', 'ba']],
    ['main.mjs', "setTimeout(() => setImmediate(log, 'a'), 20); setTimeout(log, 25, 'b');", ['ab']],
    ['main.cjs', "setImmediate(log, 'a'); setTimeout(log, 0, 'b');", ['ab', 'ba']],
    ['main.mjs', "setImmediate(log, 'a'); setTimeout(log, 0, 'b');", ['ab']],
  ])('draws among the orders that Node allows in %s: %s', async (file, source, orders) => {
    const code = await codeOf({ [file]: `const { log } = console; ${source}` });
    const seen = Array.from({ length: 10 }, (_, seed) => {
      const { instances, runFor } = startProgram(code, { seed });
      runFor(1);
      return instances[0].stdout.replaceAll('\n', '');
    });
    expect([...new Set(seen)].sort()).toEqual(orders);
  });

  it('reads the files of its packages and the assets that it names, but no other file beside its source', async () => {
    const files = {
      'src/main.cjs': `const fs = require('fs'); const { join } = require('path');
        console.log(require('engine'), fs.readFileSync(join(__dirname, 'own.wasm'), 'utf8'), fs.existsSync(join(__dirname, 'data')));`,
      'src/own.wasm': 'own',
      'src/data': 'of a real run',
      'node_modules/engine/index.js': `const fs = require('fs'); const [name] = fs.readdirSync(__dirname + '/lib');
        module.exports = fs.readFileSync(__dirname + '/lib/' + name, 'utf8');`,
      'node_modules/engine/lib/engine.bin': 'packaged',
    };
    await inFolder(files, async (folder) => {
      const { instances, runFor } = startProgram(await bundleProgram(join(folder, 'src/main.cjs')));
      runFor(1);
      expect(instances[0].stdout).toBe('packaged own false\n');
    });
  });

  it('cannot load a native add-on', async () => {
    const { end } = await simulate({ 'main.cjs': "require('./fast.node');", 'fast.node': 'binary' });
    expect(end.detail).toContain("native add-ons are not simulated; main.cjs loads one through './fast.node'");
  });

  it('opens no real socket and touches no real file', async () => {
    await inFolder({ secret: 'real' }, async (folder) => {
      const code = await codeOf(`import fs from 'node:fs'; import http from 'node:http'; import dgram from 'node:dgram';
        const folder = ${JSON.stringify(folder)};
        console.log(fs.existsSync(folder + '/secret'));
        fs.mkdirSync(folder, { recursive: true });
        fs.writeFileSync(folder + '/written', 'simulated', { flush: true });
        dgram.createSocket('udp4').bind(0, '127.0.0.1');
        const server = http.createServer((_, response) => fs.createReadStream(folder + '/written').pipe(response));
        server.listen(0, '127.0.0.1', async () => console.log(await (await fetch('http://127.0.0.1:' + server.address().port)).text()));`);
      const handles = () => process.getActiveResourcesInfo().filter((name) => /TCP|UDP|FSReq|AddrInfo/.test(name));
      const before = handles();
      const { instances, runFor } = startProgram(code);
      runFor(1);
      expect(instances[0].stdout).toBe('false\nsimulated\n');
      expect(handles()).toEqual(before);
      expect(existsSync(join(folder, 'written'))).toBe(false);
    });
  });
});
