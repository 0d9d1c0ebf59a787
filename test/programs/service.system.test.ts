/** Programs as services: their verdicts, and how they combine with the other features of a scenario. */
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import type { ObservationOf } from '../../src/engine/kernel/observation.ts';
import { loadPlugins } from '../../src/host/plugins/load-plugins.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { printScenario } from '../../src/scenario/print/print-scenario.ts';
import { runScenario } from '../../src/simulation/run-scenario.ts';
import { inFolder } from './simulate.ts';

const parse = (text: string) =>
  parseScenario({ name: 'test.yaml', text: `name: test\nduration: 6s\nwarmup: 0s\n${text}`, sha256: '' });

function scenarioOf(text: string) {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('; '));
  expect(parsed.warnings).toEqual([]);
  return parsed.scenario;
}

function run(text: string) {
  const output: ObservationOf<'output'>[] = [];
  const operations: ObservationOf<'operation'>[] = [];
  const result = runScenario(scenarioOf(text), 1, {
    watch(trace) {
      trace.subscribe('output', (line) => output.push(line));
      trace.subscribe('operation', (operation) => operations.push(operation));
    },
  });
  const properties = [...new Set(result?.violations.map(({ property }) => property))];
  return { result, properties, output, operations, lines: output.map(({ text }) => text) };
}

/** One node of fixtures/store.mjs, with a client that makes five calls a second. */
const store = (program: string, more = '', nodes = 1): string => `topology: {nodes: ${nodes}}
services: {app: {kind: program, program: ${program}}}
clients: {users: {target: app, arrivals: {constant: 5/s}, mix: {read: 50%, write: 50%}, keys: {uniform: 3}, timeout: 500ms}}
verify: {linearizability: true}
${more}`;

beforeAll(() => loadPlugins([join(import.meta.dirname, 'fixtures/adapters.mjs')]));

describe('a service of kind program', () => {
  it('is judged by its history, and gives the same run for the same seed', () => {
    const text = store('file-store', 'faults: [{crash: n1, at: 2s, for: 1s}]');
    const { result, operations } = run(text);
    expect(result).toMatchObject({ violations: [], histories: [{ service: 'app', verdict: 'linearizable' }] });
    expect(operations.filter(({ type }) => type === 'ok').length).toBeGreaterThan(15);
    expect(run(text).result?.fingerprint).toBe(result?.fingerprint);
  });

  it('loses what it did not sync in a crash, but not in an orderly stop, which it is told of', () => {
    const unsynced = (kind: string) =>
      run(store('{file-store: {sync: false}}', `faults: [{${kind}: n1, at: 2s, for: 100ms}]`));
    expect(unsynced('crash').properties).toEqual(['linearizability']);
    const stopped = unsynced('stop');
    expect(stopped.properties).toEqual([]);
    expect(stopped.output).toContainEqual({
      kind: 'output',
      time: 2e6,
      service: 'app',
      node: 0,
      stream: 'stdout',
      text: 'SIGTERM',
    });
  });

  it('reports an exception, starts the process again, and never retries the write that it interrupted', () => {
    const { result, lines, operations } = run(store('{file-store: {throwAt: 3}}'));
    expect(result?.violations[0].detail).toMatch(/^n1: Error: planted\n {4}at .*store\.mjs:\d+/);
    expect(lines.filter((line) => line === 'started').length).toBeGreaterThan(1);
    const unknown = operations.filter(({ type }) => type === 'info');
    expect(unknown).not.toEqual([]);
    expect(unknown.map(({ f }) => f)).not.toContain('read');
    const written = lines.filter((line) => /^write \w+ \d+$/.test(line));
    expect(new Set(written).size).toBe(written.length);
  });

  it('may stop when its disk is full, and recovers afterwards', () => {
    const { properties, lines, operations } = run(store('file-store', 'faults: [{disk-full: n1, at: 1s, for: 1s}]'));
    expect(lines.join('\n')).toContain('ENOSPC');
    expect(properties).toEqual([]);
    expect(operations.filter(({ type, f, time }) => type === 'ok' && f === 'write' && time > 4e6)).not.toEqual([]);
  });

  it('finds a flipped bit in its file after bit rot', () => {
    const faults = 'faults: [{bit-rot: n1, at: 3s}, {crash: n1, at: 3001ms, for: 100ms}]';
    const [clean, rotten] = [faults.replace('{bit-rot: n1, at: 3s}, ', ''), faults].map(
      (each) => run(store('file-store', each)).lines.findLast((line) => line.startsWith('found')) ?? '',
    );
    expect(rotten).not.toBe(clean);
    expect(rotten.length).toBeCloseTo(clean.length, -1);
  });

  it('is checked against another model, the reports of its nodes, and its own assertions', () => {
    expect(run(store('counter')).result).toMatchObject({ violations: [], histories: [{ verdict: 'linearizable' }] });
    expect(run(store('counter', 'faults: [{wipe: n1, at: 3s, for: 100ms}]')).properties).toEqual(['linearizability']);
    const { properties } = run(store('boaster', '', 2));
    expect(properties).toEqual(['election-safety', 'state-machine-agreement', 'assertion']);
  });

  it('serves a pool, beside a store and alerts, and is named as the cause of downtime', () => {
    const { result, properties } = run(`topology: {nodes: 5}
services:
  app: {kind: program, program: file-store, nodes: n1}
  web: {kind: pool, nodes: n2, serviceTime: 1ms, calls: [{target: app, write: true, timeout: 200ms}]}
  other: {kind: replicated-store, consensus: raft, nodes: n3..n5}
clients: {probe: {kind: probe, target: web, every: 200ms}}
faults: [{crash: n1, at: 2s, for: 1s}, {slow-cpu: n1, at: 4s, for: 1s}]
alerts: sre-workbook`);
    expect(properties).toEqual([]);
    expect(result?.availability.time).toBeGreaterThan(0.5);
    expect(result?.availability.time).toBeLessThan(0.95);
    expect(JSON.stringify(result?.incidents)).toContain('too few replicas');
  });

  it('is printed and read back', () => {
    const scenario = scenarioOf(store('{file-store: {sync: false}}'));
    const again = parseScenario({ name: 'again.yaml', text: printScenario(scenario), sha256: '' });
    expect(again.ok && again.scenario.services).toEqual(scenario.services);
  });

  it.each([
    [store('file-stor'), 'unknown program "file-stor"'],
    [store('{file-store: {snyc: false}}'), 'snyc'],
    [store('file-store').replace('write: 50%', 'cas: 50%'), 'the adapter of file-store cannot cas'],
  ])('refuses a wrong scenario', (text, message) => {
    const parsed = parse(text);
    expect(!parsed.ok && parsed.problems[0].message).toContain(message);
  });

  it.each([
    ["entry: './a.js'", 'has no perform(operation, attempt)'],
    ['perform() {}', 'needs an entry'],
    ["perform() {}, entry: './absent.js'", 'absent.js does not exist'],
    ["perform() {}, entry: './a.js', obsreve() {}", 'did you mean observe?'],
    ["perform() {}, entry: './a.js', async check() {}", 'only perform may be async'],
    ["perform() {}, entry: './a.js', model: 'counter'", 'needs translate(operation)'],
  ])('refuses the adapter {%s}', async (members, message) => {
    const plugin = `export default ({ registerProgram }) => registerProgram({ name: 'wrong', ${members} });`;
    await inFolder({ 'plugin.mjs': plugin }, (folder) =>
      expect(loadPlugins([join(folder, 'plugin.mjs')])).rejects.toThrow(message),
    );
  });
});
