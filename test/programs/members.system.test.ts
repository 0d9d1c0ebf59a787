/** Nothing is missing silently: each global, export and method of the real Node exists in a guest, if only as a refusal. */
import { execFileSync } from 'node:child_process';
import { builtinModules } from 'node:module';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { fivenines, folderWith } from '../cli/fivenines.ts';
import { codeOf, inFolder, simulate, startProgram } from './simulate.ts';

/** Internal modules, and those that change the process or warn when they are loaded. A guest refuses every member of them. */
const LEFT_OUT = /^_|^node:|^(?:domain|repl|sys|punycode|wasi|trace_events|inspector.*)$/;
const MODULES = builtinModules.filter((name) => !LEFT_OUT.test(name));

/** Prints paths such as `http.Server.prototype.close`. It reads only classes, since other getters may warn. */
const LIST = `const { createRequire } = await import('node:module');
  const require = createRequire(import.meta.url);
  const paths = [];
  const keysOf = (value) => value === null || value === Object.prototype || value === Function.prototype ? [] :
    [...Object.getOwnPropertyNames(value), ...keysOf(Object.getPrototypeOf(value))].filter((key) => /^[a-z]/i.test(key));
  function list(path, owner) {
    for (const key of new Set(keysOf(owner))) {
      paths.push([...path, key]);
      if (!/^[A-Z].*[a-z]/.test(key) || !owner[key]?.prototype) continue;
      for (const method of new Set(keysOf(owner[key].prototype))) paths.push([...path, key, 'prototype', method]);
    }
  }
  list(['globalThis'], globalThis);
  for (const name of ['performance', 'crypto']) list(['globalThis', name], globalThis[name]);
  for (const name of ${JSON.stringify(MODULES)}) list([name], require(name));
  console.log(JSON.stringify(paths));`;

/** The members of a refused class do not matter. Some of Node's accessors are fields of an instance here. */
const CHECK = `const { createRequire } = await import('node:module');
  const load = createRequire(import.meta.url);
  const INSTANCES = { DOMException: () => new DOMException(), AbortController: () => new AbortController(),
    AbortSignal: () => AbortSignal.abort(), CustomEvent: () => new CustomEvent(''), CryptoKey: () => ({ algorithm: 1,
    extractable: 1, usages: 1, ...new CryptoKey() }), TextEncoderStream: () => new TextEncoderStream(),
    TextDecoderStream: () => new TextDecoderStream(), MessageChannel: () => new MessageChannel(),
    Console: () => new console.Console(process.stdout) };
  const isRefused = (value) => typeof value === 'function' && value.name === 'refused';
  for (const path of JSON.parse(process.argv[2])) {
    let owner = path[0] === 'globalThis' ? globalThis : load(path[0]);
    for (const key of path.slice(1, -1)) owner = isRefused(owner) ? owner : owner?.[key];
    const key = path.at(-1);
    if (isRefused(owner) || key in Object(owner) || owner?.[key] !== undefined) continue;
    if (!(key in Object(INSTANCES[path.at(-3)]?.()))) console.log(path.join('.'));
  }`;

describe('what a guest lacks', () => {
  it('is never just absent', async () => {
    const paths = await inFolder({ 'list.mjs': LIST }, (folder) =>
      execFileSync(process.execPath, ['--no-warnings', join(folder, 'list.mjs')], { encoding: 'utf8' }),
    );
    expect(JSON.parse(paths).length).toBeGreaterThan(3000);
    const { stdout, end } = await simulate(CHECK, { args: [paths] });
    expect(stdout, end.detail).toBe('');
    expect(end).toMatchObject({ reason: 'exit', code: 0 });
  });

  it('is also found in a process that has not loaded the real classes, which Node 26 loads only for the host', () => {
    const cwd = folderWith({ 'node.mjs': 'new Request("http://a/"); new BroadcastChannel("a");' });
    const { status, stderr } = fivenines(['maelstrom', 'test', '-w', 'echo', '--bin', 'node.mjs'], {
      cwd,
      fresh: true,
    });
    expect([status, stderr]).toEqual([2, expect.stringContaining('BroadcastChannel is not simulated')]);
  });

  const USES = [
    ['new BroadcastChannel("a")', 'BroadcastChannel'],
    ['process.report', 'process.report'],
    ['require("crypto").fips', 'fips of node:crypto'],
    ['new (require("dns").Resolver)().resolveMx("a")', 'resolveMx of Resolver'],
    ['new (require("http").OutgoingMessage)().addTrailers({})', 'addTrailers of OutgoingMessage'],
    ['require("https").globalAgent.options', 'node:https (globalAgent)'],
    ['new (require("tls").TLSSocket)().write("a")', 'using a TLSSocket'],
    ['require("http2").connect("https://n1")', 'an https: URL'],
    ['require("http2").createSecureServer()', 'createSecureServer of node:http2'],
    ['crypto.subtle.generateKey({ name: "Ed25519" })', 'the algorithm ED25519 of crypto.subtle'],
    ['require("diagnostics_channel").subscribe("net.client.socket", () => {})', 'the channel net.client.socket'],
  ];

  it('ends the run with its name, even if the program catches errors', async () => {
    const uses = USES.map(([use]) => `() => ${use}`).join();
    const code = await codeOf({ 'main.cjs': `try { [${uses}][process.argv[2]](); } catch { console.log('caught'); }` });
    USES.forEach(([, name], index) => {
      const { instances, runFor } = startProgram(code, { args: [String(index)] });
      runFor(1);
      const ends = [{ reason: 'unsupported-module', detail: expect.stringContaining(name) }];
      expect(instances[0]).toMatchObject({ stdout: '', ends });
    });
  });
});
