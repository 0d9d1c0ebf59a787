import { describe, expect, it } from 'vitest';
import { applyToEach } from '../../../src/engine/faults/apply-to-each.ts';
import type { FaultKind } from '../../../src/engine/faults/fault-kind.ts';
import { type FaultTraits, traitsOf } from '../../../src/engine/faults/fault-traits.ts';
import { faultKinds, withFault } from '../../../src/engine/faults/registry.ts';
import { runText } from '../service-runtime/run-text.ts';

/** A built-in fault as a plug-in would write it: with the required members and its effects. */
function minimal(name: string): FaultKind {
  const { summary, example, targets, groups, lasting, parameters, effects, losesData, inject, describe } =
    faultKinds.get(name)!;
  return { name: 'own', summary, example, targets, groups, lasting, parameters, effects, losesData, inject, describe };
}

const direct = (begin: 'crash' | 'kill' | 'stop' | 'pause'): FaultKind => ({
  ...minimal(begin),
  inject: ({ cluster, servers }) =>
    applyToEach(servers, (node) => {
      cluster[begin](node);
      return () => (begin === 'pause' ? cluster.resume(node) : cluster.restart(node));
    }),
});

/** `FAULT` in `lines` stands for the kind. */
function expectSameRun(kind: FaultKind, builtIn: string, lines: string): void {
  const outcome = (name: string) => {
    const changes: unknown[] = [];
    const text = `duration: 15min
topology: {nodes: 6}
services: {web: {kind: pool, nodes: n1..n6, serviceTime: 1ms}}
clients: {probes: {kind: probe, target: web, every: 20s, timeout: 1s}}
${lines.replace('FAULT', name)}`;
    const { fingerprint } = runText(text, 1, {
      skip: true,
      watch(trace) {
        trace.subscribe('fault', ({ time, id, phase }) => changes.push([time, id, phase]));
        trace.subscribe('node', ({ time, node, change }) => changes.push([time, node, change]));
      },
    });
    return { fingerprint, changes };
  };
  expect(withFault(kind, () => outcome(kind.name))).toEqual(outcome(builtIn));
}

const TRAITS: Readonly<Record<string, Partial<FaultTraits>>> = {
  crash: { endedBy: 'restart', inert: true },
  kill: { endedBy: 'restart', inert: true },
  stop: { endedBy: 'restart', inert: true },
  pause: { endedBy: 'restart', endsWithProcess: true },
  'slow-cpu': { endedBy: 'replacement', degradation: 'overload' },
  overload: { endedBy: 'replacement', degradation: 'overload' },
  'slow-disk': { endedBy: 'replacement', degradation: 'disk stall' },
  'disk-full': { endedBy: 'replacement', degradation: 'disk full', mayHalt: true },
  'torn-write': { endedBy: 'restart', inert: true },
  'lost-fsync': { endedBy: 'replacement' },
  'bit-rot': {},
  wipe: { endedBy: 'replacement', inert: true },
  'clock-skew': { degradation: 'clock' },
  'clock-drift': { endedBy: 'replacement', degradation: 'clock' },
  'clock-jump': { degradation: 'clock' },
  'clock-rush': { degradation: 'clock' },
  partition: { degradation: 'partition' },
  'one-way-partition': { degradation: 'partition' },
  bridge: { degradation: 'partition' },
  'majorities-ring': { degradation: 'partition' },
  isolate: { degradation: 'partition' },
  'link-loss': { degradation: 'network degradation' },
  duplicate: { degradation: 'network degradation' },
  reorder: { degradation: 'network degradation' },
  delay: { degradation: 'network degradation' },
  bandwidth: { degradation: 'network degradation' },
  flap: { degradation: 'network degradation' },
  reset: { degradation: 'network degradation' },
  tamper: { degradation: 'network degradation' },
  forge: { degradation: 'message attack', mayHalt: true },
  replay: { degradation: 'message attack', mayHalt: true },
  alter: { degradation: 'message attack', mayHalt: true },
  'delete-data': {},
  'corrupt-data': {},
  'corrupt-backup': {},
  flush: { degradation: 'overload' },
  outage: { inert: true },
  'bad-release': { degradation: 'overload' },
  'rolling-restart': {},
  trigger: {},
  heal: {},
};

describe.each([...faultKinds.values()])('the built-in fault $name', (kind) => {
  it('has its traits', () => {
    const traits = { inert: false, ...TRAITS[kind.name] };
    expect(traitsOf(kind, { network: false })).toEqual(traits);
    expect(traitsOf(kind, { network: true })).toEqual(kind.name === 'outage' ? { ...traits, inert: false } : traits);
  });

  it('declares no trait that follows from its effects', () => {
    const declared = (['endedBy', 'endsWithProcess', 'degradation', 'mayHalt', 'inert'] as const).filter(
      (trait) => trait in kind,
    );
    const traitsWith = (one: FaultKind) => [false, true].map((network) => traitsOf(one, { network }));
    for (const trait of declared)
      expect(traitsWith({ ...kind, [trait]: undefined }), trait).not.toEqual(traitsWith(kind));
  });
});

describe('a fault that declares only its effects', () => {
  it.each(['crash', 'kill', 'stop', 'pause'] as const)('is ended by restarts node by node, like %s', (name) => {
    expectSameRun(
      direct(name),
      name,
      'repair: {dead: {when: gone, do: restart}}\nfaults: [{FAULT: "n1, n2", name: f, at: 10s}]',
    );
  });

  it.each(['slow-disk', 'disk-full', 'slow-cpu', 'clock-drift', 'wipe'])(
    'is ended by a replacement, like %s',
    (name) => {
      expectSameRun(
        minimal(name),
        name,
        'repair: {dead: {when: gone, do: replace}}\nfaults: [{crash: n1, at: 20s}, {FAULT: n1, name: f, at: 10s, for: 14min}]',
      );
    },
  );

  it('does not restart a node that another fault keeps down', () => {
    expectSameRun(
      direct('kill'),
      'kill',
      'faults: [{crash: n1, at: 20s, for: 1min}, {FAULT: n1, name: f, at: 10s, for: 20s}]',
    );
  });

  it('lets a run skip as much idle time as kill does', () => {
    const skipped = (name: string) =>
      runText(`duration: 3min
topology: {nodes: 3}
services: {store: {kind: replicated-store, consensus: raft}}
clients: {probes: {kind: probe, target: store, every: 1s, timeout: 1s}}
faults: [{${name}: n1, name: f, at: 10s, for: 2min}]`).skippedSeconds;
    expect(withFault(direct('kill'), () => skipped('own'))).toBe(skipped('kill'));
  });
});
