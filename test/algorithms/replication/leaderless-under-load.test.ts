/** The repairs of EPaxos and of quorum replication finish on full links, and send each value once. */
import { describe, expect, it } from 'vitest';
import type { Environment } from '../../../src/algorithms/environment.ts';
import { overrideEnvironment } from '../../../src/algorithms/override-environment.ts';
import { replicationSchemes, withReplication } from '../../../src/algorithms/replication/registry.ts';
import { runExperiment, type Values } from '../purpose/experiment.ts';

const VALUE_BYTES = 100_000;
const client = (schedule: object[]) => ({
  target: 'store',
  arrivals: { schedule },
  mix: { write: '100%' },
  keys: { uniform: 1e9 },
  timeout: '1s',
  retry: 'none',
});

/** Large values arrive at 20 a second from 2 s to 7 s. From 60 s on, the store must be fast. Returns the values sent, by kind. */
function valuesSent(replication: string, set: Values): Record<string, number> {
  const scenario = {
    warmup: '1s',
    duration: '63s',
    topology: { zones: { a: { nodes: 3 } } },
    services: { store: { kind: 'replicated-store', replication } },
    clients: {
      loader: { ...client([{ rate: '0/s' }, { at: '2s', rate: '20/s', for: '5s' }]), valueSize: `${VALUE_BYTES}B` },
      later: client([{ rate: '0/s' }, { at: '60s', rate: '10/s' }]),
    },
  };
  const sent: Record<string, number> = {};
  const counting = (environment: Environment) =>
    overrideEnvironment(environment, {
      send(to, message, bytes) {
        const kind = 'hasMore' in message ? 'hints' : message.kind.split('/')[1];
        if (bytes > VALUE_BYTES / 2) sent[kind] = (sent[kind] ?? 0) + bytes / VALUE_BYTES;
        environment.send(to, message, bytes);
      },
    });
  const scheme = replicationSchemes.get(replication)!;
  const create: typeof scheme.create = (environment, ...rest) => scheme.create(counting(environment), ...rest);
  const experiment = { title: '', expect: ['latency.later.write.p99 < 100ms'] };
  const outcomes = withReplication({ ...scheme, create }, () => runExperiment(experiment, scenario, [set], 1));
  expect(outcomes.filter(({ pass }) => !pass)).toEqual([]);
  return sent;
}

describe('EPaxos after a burst', () => {
  // The burst has 10 MB. Even a single proposer would send its four copies within 40 s.
  it('has sent nothing twice through full ports', () => {
    const sent = valuesSent('epaxos', { 'topology.node.bandwidth': '1MB/s' });
    expect(sent).toEqual({ 'pre-accept': expect.closeTo(sent.commit), commit: sent.commit });
  });

  it('has recovered nothing while its datagrams were queued', () => {
    const sent = valuesSent('epaxos', {
      'services.store.transport': 'datagram',
      faults: [
        { bandwidth: 'n1 and n2', rate: '600kB/s', at: '0s' },
        { bandwidth: ['n1', 'n2'], rate: '600kB/s', at: '0s' },
      ],
    });
    expect(sent['recover-ok']).toBeUndefined();
  });

  it('has written each value once to a disk that needs 33 s for that', () => {
    valuesSent('epaxos', { 'topology.node.disk.bandwidth': '300kB/s' });
  });
});

// n3 has missed 10 MB, which take 42 s at its port. A batch takes longer than any timeout.
it.each([
  ['epaxos', {}, 'chunk', 'commit', 1],
  ['epaxos', { snapshotEvery: 20, logKept: 2 }, 'chunk', 'commit', 1],
  ['quorum', { antiEntropyInterval: '0s' }, 'hints', 'write', 2],
  ['quorum', { antiEntropyInterval: '2s', handoff: 'off' }, 'exchange', 'write', 2],
])('%s with %j sends a returning replica one copy', (scheme, options, repair, write, receivers) => {
  const sent = valuesSent(scheme, {
    'services.store.options': options,
    'topology.nodes': { n3: { bandwidth: '240kB/s' } },
    'clients.early': client([{ rate: '0/s' }, { at: '1ms', rate: '10/s', for: '1s' }]),
    faults: [{ kill: 'n3', at: '0s', for: '8s' }],
  });
  const surplus = sent[repair] - sent[write] / receivers;
  expect(surplus).toBeGreaterThan(-1);
  // The second peer may also send a first batch, which has six values.
  expect(surplus).toBeLessThan(7);
});
