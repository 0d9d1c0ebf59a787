/** Every kind of fault is named if it touches nothing, and is not if it does. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { raft } from '../../src/algorithms/consensus/raft/raft.ts';
import { withConsensus } from '../../src/algorithms/consensus/registry.ts';
import { faultKinds } from '../../src/engine/faults/registry.ts';
import { knownMessageKinds } from '../../src/scenario/compile/message-kinds.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { assembleResult } from '../../src/simulation/assemble-result.ts';
import { runScenario } from '../../src/simulation/run-scenario.ts';
import { untouchedFaultWarnings } from '../../src/simulation/untouched-faults.ts';

/** Nothing runs on n7 to n10. */
const parse = (faults: string, consensus = 'raft') =>
  parseScenario({
    name: 'test.yaml',
    sha256: '',
    text: `name: test
duration: 8s
warmup: 3s
topology: {nodes: 10}
controlPlane: off
services:
  store: {kind: replicated-store, consensus: ${consensus}, nodes: [n1, n2, n3, n4], transport: datagram}
  web: {kind: pool, nodes: [n5], serviceTime: 1ms, calls: [{target: store}]}
  cache: {kind: cache, nodes: [n6], origin: web, capacity: 100}
clients:
  users: {target: cache, arrivals: {constant: 20/s}}
  writers: {kind: probe, target: store, every: 100ms}
faults: [${faults}]`,
  });

function warningsOf(faults: string, consensus?: string): readonly string[] {
  const parsed = parse(faults, consensus);
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('; '));
  const runs = [{ result: runScenario(parsed.scenario, 1), wallSeconds: 0 }];
  return (
    assembleResult(parsed.scenario, runs, { version: '', interrupted: false, text: '', overrides: [] }).warnings ?? []
  );
}

/** The target with an effect, the target without one, and further keys. The default is the leader, and n7. */
const SPECIAL: Readonly<Record<string, readonly [touching: string, idle: string, keys?: string]>> = {
  alter: ['all nodes', '[n7, n8]'],
  bridge: ['[n1, n2 and n3, n4 and n5]', '[n7, n8, n9]'],
  'corrupt-backup': ['nodes of store', 'n7'],
  'corrupt-data': ['nodes of store', 'n7'],
  'delete-data': ['nodes of store', 'n7'],
  flush: ['n6', 'n1'],
  forge: ['writers@a', '[n7, n8]', 'what: write'],
  'majorities-ring': ['nodes of store', 'n7 and n8 and n9 and n10'],
  reset: ['n5', 'n7'],
  trigger: ['nodes of store', 'n7', 'on: send'],
};

function faultOf(name: string, side: 0 | 1): string {
  const kind = faultKinds.get(name);
  const target = (SPECIAL[name] ?? ['leader of store', 'n7'])[side];
  const required = Object.entries(kind?.parameters ?? {})
    .filter(([, { default: value, optional }]) => value === undefined && !optional)
    .flatMap(([key]) => new RegExp(`\\b${key}: (?:\\{.*\\}(?=, at)|[^,]+)`).exec(kind?.example ?? '') ?? []);
  const keys = [...required, SPECIAL[name]?.[2] ?? [], 'at: 1s', kind?.lasting ? 'for: 3s' : []].flat();
  return `{name: it, ${name}: ${target}, ${keys.join(', ')}}`;
}

describe('a fault that touches nothing', () => {
  it.each([...faultKinds.keys()].filter((name) => name !== 'heal'))('is named only then: %s', (name) => {
    expect(warningsOf(faultOf(name, 0))).toEqual([]);
    expect(warningsOf(faultOf(name, 1))).toEqual([expect.stringMatching(/^The fault it touched nothing: /)]);
  });

  it.each([
    ['{name: cut, isolate: n1, at: 1s}, {heal: cut, at: 2s}', undefined],
    ['{name: cut, isolate: n1, at: 1s, for: 1s}, {heal: cut, at: 3s}', 'no active fault to end'],
    ['{crash: n1, mtbf: {exponential: 100y}, repair: 1s}', 'never due'],
    ['{crash: nodes of store, at: 1s}, {pause: leader of store, at: 2s, for: 1s}', 'selected no machine'],
    ['{crash: n3, at: 1s, for: 4s}, {pause: n3, at: 2s, for: 1s}', 'kept its machines down'],
    ['{crash: n3, at: 1s, for: 4s}, {slow-disk: n3, at: 2s, for: 1s}', 'kept its machines down'],
    ['{crash: n3, at: 1s, for: 4s}, {slow-disk: n3, at: 2s, for: 4s}', undefined],
    ['{crash: n3, at: 1s, for: 2s}, {crash: n3, at: 2s, for: 3s}, {crash: n3, at: 4s, for: 2s}', undefined],
    ['{crash: n3, at: 1s, for: 4s}, {wipe: n3, at: 2s, for: 1s}', undefined],
    ['{slow-cpu: n1, factor: 1, at: 1s, for: 1s}', '"factor" changes nothing'],
    ['{slow-disk: n1, factor: 1, stall: 1s, at: 1s, for: 1s}', undefined],
    ['{clock-skew: n1, by: 0s, at: 1s, for: 1s}', '"by" changes nothing'],
    ['{delay: n1, by: 0ms, at: 1s, for: 1s}', '"by" changes nothing'],
    ['{slow-disk: n5, factor: 9, at: 1s, for: 1s}', 'uses the disk'],
    ['{duplicate: [n5, n6], share: 50%, at: 1s, for: 1s}', 'no datagram'],
    ['{tamper: all nodes, skip: 100000, at: 1s, for: 1s}', 'no message'],
    ['{tamper: all nodes, messages: raft/timeout-now, at: 1s, for: 1s}', 'no message raft/timeout-now'],
  ])('explains %s', (faults, reason) => {
    expect(warningsOf(faults)).toEqual(reason === undefined ? [] : [expect.stringContaining(reason)]);
  });

  it('is not named if it touched something in one of the runs', () => {
    const idle = [{ name: 'it', reason: 'it was never due' }];
    expect(
      [
        [idle, undefined],
        [idle, idle],
      ].map((runs) => untouchedFaultWarnings(runs.map((untouchedFaults) => ({ untouchedFaults }))).length),
    ).toEqual([0, 1]);
  });
});

describe('a misspelt kind of message', () => {
  const selective = [...faultKinds.values()]
    .filter(({ parameters }) => 'messages' in parameters)
    .map(({ name }) => name);
  const misspelt = (name: string): string =>
    `{${name}: all nodes, ${name === 'trigger' ? 'on: send, ' : ''}messages: raft/apend, at: 1s, for: 1s}`;

  it.each(selective)('is an error with the nearest name in %s', (name) => {
    expect(parse(misspelt(name))).toMatchObject({ ok: false, problems: [{ suggestion: '"raft/append"' }] });
  });

  it.each(selective)('is a warning with the nearest name in %s, if a plug-in may send it', (name) => {
    const warnings = withConsensus({ ...raft, name: 'mine' }, () => warningsOf(misspelt(name), 'mine'));
    expect(warnings).toEqual([expect.stringContaining('the nearest kind that it met is raft/append')]);
  });

  it('is none that the built-in code sends', () => {
    const source = join(import.meta.dirname, '../../src');
    const sent = (readdirSync(source, { recursive: true }) as string[])
      .filter((file) => /^(algorithms|engine|service-kinds|programs.os).*\.ts$/.test(file))
      .flatMap((file) => readFileSync(join(source, file), 'utf8').match(/(?<=kind: ')[\w-]+\/[\w-]+/g) ?? []);
    expect(sent.length).toBeGreaterThan(100);
    expect(sent.filter((kind) => !knownMessageKinds().includes(kind))).toEqual([]);
  });
});

it.each([
  ['zone a', ['no service on its machines takes CPU time']],
  ['zone b', []],
])('a slow CPU in %s, where the data servers of a file system are in zone a', (target, reasons) => {
  const text = `name: test
duration: 5s
topology: {zones: {a: {nodes: 3}, b: {nodes: 3}}}
services: {files: {kind: file-system, blocks: 10, nodes: zone a, metadata: {nodes: zone b}}}
clients: {users: {target: files, arrivals: {constant: 5/s}}}
faults: [{slow-cpu: ${target}, factor: 1000, at: 1s}]`;
  const parsed = parseScenario({ name: 'test.yaml', sha256: '', text });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  expect((runScenario(parsed.scenario, 1).untouchedFaults ?? []).map(({ reason }) => reason)).toEqual(reasons);
});
