/** The versions in the animation of a quorum store, against the run's own metrics. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { changeAt, tellingTime, valuesSpan } from '../../src/playground/lab/clip/clip-frame.ts';
import { recordClip } from '../../src/playground/lab/clip/record-clip.ts';
import { LabComparison } from '../../src/playground/lab/lab-comparison.ts';
import { initialState } from '../../src/playground/lab/lab-state.ts';
import { readLab } from '../../src/playground/lab/read-lab.ts';
import '../../src/service-kinds/registry.ts';
import { scenarioOf } from '../engine/measure/overview/run-text.ts';

const LAB_6 = readFileSync(new URL('../../scenarios/labs/6-quorum-sizes.yaml', import.meta.url), 'utf8');

const other = ({ options = '', keys = '{uniform: 1}', rest = '' }) => `name: other
duration: 2s
runs: 2
seed: 1
topology:
  zones: {a: {nodes: 2}, b: {nodes: 2}, c: {nodes: 1}}
  links: {cross-zone: {latency: {exponential: 10ms}}}
services:
  db: {kind: replicated-store, replication: quorum, options: {copies: 3, readQuorum: 1, writeQuorum: 1${options}}}
clients:
  app: {target: db, arrivals: {poisson: 200/s}, mix: {read: 60%, write: 40%}, keys: ${keys}}
${rest}
compare:
  vary: {services.db.options.readQuorum: [1, 2]}
  metrics: [stores.db.staleReads]
`;
const CRASH = 'faults: [{crash: 1 random node, at: 1s, for: 300ms}]';

function open(text: string): LabComparison {
  const source = { name: 'lab.yaml', sha256: '', text };
  const { problems, lab: read } = readLab(source);
  expect(problems).toEqual([]);
  const lab = new LabComparison(source, read!.spec, initialState(read!.spec));
  lab.plan();
  return lab;
}

it.each([
  ['lab 6', LAB_6, 'store'],
  ['more nodes than copies', other({}), 'db'],
  ['many keys', other({ keys: '{zipf: 1.2, count: 50}' }), 'db'],
  ['siblings', other({ options: ', conflicts: siblings' }), 'db'],
])('has the stale reads of the metric, with %s', (_, text, store) => {
  const lab = open(text);
  const { fresh, stale, operations, replicas } = lab.clip(0).values!;
  const reads = fresh.length + stale.length;
  const measured = lab.run(0, 1).metrics[`stores.${store}.staleReads`];
  // The metric also has the reads that are in flight at the end.
  expect(Math.abs(stale.length - measured * reads)).toBeLessThan(1);
  const marked = operations.filter(({ missed, invokedAt }) => missed && invokedAt >= 0);
  expect(marked.length).toBeGreaterThan(0);
  for (const { time, invokedAt, version, missed } of marked) {
    expect(stale).toContain(time);
    expect(missed!.time).toBeLessThan(invokedAt);
    expect(missed!.version).toBeGreaterThan(version);
  }
  if (text === other({})) expect([marked.length, replicas.length]).toEqual([stale.length, 3]);
});

it('shows that a read of one replica returns the version which that replica holds', () => {
  const { operations, replicas } = open(LAB_6).clip(0).values!;
  for (const { reply, version } of operations.filter(({ isRead }) => isRead)) {
    const { versions } = replicas.find(({ place }) => place === reply!.place)!;
    expect(changeAt(versions, reply!.time).value).toBe(version);
  }
});

it('stands still where a stale read and the write that it missed are both in the picture, and has none with R = 3', () => {
  const lab = open(LAB_6);
  const clips = [lab.clip(2), lab.clip(0)];
  const [strict, loose] = clips.map(({ values }) => values!);
  expect([strict.stale, strict.operations.filter(({ missed }) => missed)]).toEqual([[], []]);
  const now = tellingTime(clips);
  const read = loose.operations.findLast(({ missed, time }) => missed && time <= now)!;
  expect(read.missed!.invokedAt).toBeGreaterThan(now - valuesSpan(clips));
  const held = loose.replicas.map(({ versions }) => changeAt(versions, read.missed!.time).value);
  expect(held).toContain(read.missed!.version);
  expect(Math.min(...held)).toBeLessThan(read.missed!.version);
});

it('shows the machines in a lab with faults, unless it measures staleness', () => {
  const scenario = scenarioOf(other({ rest: CRASH }).replace('name: other', ''));
  const valuesWith = (metric: string) => recordClip(scenario, 1, { ofCache: false, metrics: [metric] }).values;
  expect(valuesWith('availability.requests')).toBeUndefined();
  expect(valuesWith('stores.db.staleReads')?.stale.length).toBeGreaterThan(0);
});
