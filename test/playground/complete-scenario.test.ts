import { expect, it } from 'vitest';
import { completeScenario } from '../../src/playground/lab/complete-scenario.ts';
import { readLab } from '../../src/playground/lab/read-lab.ts';
import '../../src/service-kinds/registry.ts';

const POOL = 'services:\n  web:\n    kind: pool\n';
const labels = (before: string): string[] =>
  completeScenario(before, () => ['some.metric']).options.map(({ label }) => label);

it.each([
  ['dur', 'duration', 'kind'],
  [`${POOL}    bal`, 'balancer', 'consensus'],
  [`${POOL}    balancer: le`, 'least-connections', 'queue'],
  [`${POOL}    # queue: {\n    queue: `, 'codel', 'random'],
  [`${POOL}cli`, 'clients', 'balancer'],
  ['services:\n  web: {kind: ', 'cache', 'balancer'],
  ['services: {web: {kind: pool, serviceTime: {exponential: 1s}, ', 'queue', 'consensus'],
  ['services: {web: {kind: pool, serviceTime: {', 'lognormal', 'queue'],
  ['services: {web: {kind: pool, balancer: {ring-hash: {', 'virtualNodes', 'queue'],
  ['faults:\n  - {crash: n1, ', 'at', 'duration'],
  ['faults:\n- crash: n1\n  ', 'for', 'duration'],
  ['faults:\n  - crash: n1\n  - sl', 'slow-cpu', 'duration'],
  [`${POOL}compare:\n  vary:\n    services.`, 'web', 'duration'],
  [`${POOL}compare:\n  vary:\n    services.web.q`, 'queue', 'consensus'],
  [`${POOL}compare:\n  vary:\n    services.web.queue: [fifo, `, 'lifo', 'random'],
  [`${POOL}compare:\n  vary:\n    services.web.balancer:\n      - random\n      - `, 'prequal', 'lifo'],
  [`${POOL}compare:\n  metrics: [so`, 'some.metric', 'vary'],
])('after %j offers %s, and not %s', (before, offered, other) => {
  expect(labels(before)).toContain(offered);
  expect(labels(before)).not.toContain(other);
});

it('replaces only the last part of a path', () => {
  expect(completeScenario(`${POOL}compare:\n  vary:\n    services.web.que`, () => []).replaces).toBe(3);
});

it('places the problems of a lab, and asks for a comparison', () => {
  const read = (text: string) =>
    readLab({ name: 'a', sha256: '', text: `name: a\nduration: 1s\ntopology: {nodes: 1}\n${text}` });
  expect(read(`${POOL}    serviceTime: 1ms\n    balancer: randon`).problems).toMatchObject([
    { line: 8, column: 15, length: 6, message: expect.stringContaining('did you mean "random"?') },
  ]);
  expect(read(`${POOL}    serviceTime: 1ms`).problems[0].message).toMatch(/needs something to compare/);
});
