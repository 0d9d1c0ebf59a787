import { describe, expect, it } from 'vitest';
import type { ConsensusProtocol } from '../../../src/algorithms/consensus/consensus.ts';
import { raft } from '../../../src/algorithms/consensus/raft/raft.ts';
import { withConsensus } from '../../../src/algorithms/consensus/registry.ts';
import { SECOND } from '../../../src/core/time.ts';
import { checkRun } from '../../../src/engine/verify/check-run.ts';
import type { Pace, WaitingCall } from '../../../src/engine/verify/invariants/bounded-response.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { createScript, micros, type Script } from '../measure/script.ts';
import { runText } from '../service-runtime/run-text.ts';

/** Calls take a second at most, or longer by chance once in `once` times. */
function told(
  play: (script: Script) => void,
  { once = Number.POSITIVE_INFINITY, waiting = [] as WaitingCall[], recovery = 0 } = {},
) {
  const script = createScript();
  const pace: Pace = {
    expected: (_service, _client, waited) => (waited <= SECOND ? Number.POSITIVE_INFINITY : 1 / once),
    waiting: () => waiting,
    keyRecoveryTime: () => recovery,
  };
  const run = checkRun(script.trace, { seed: 1, nodes: [], invariants: [], pace });
  play(script);
  return run.finish(100 * SECOND).map(({ property, atSeconds }) => `${property} ${atSeconds}`);
}

/** A call that waited all the time. */
const call = (script: Script, type: 'ok' | 'info', at: number, until: number, f: 'read' | 'write' = 'write') =>
  script.operation(type, at, until, { f, waited: micros(until - at) });

describe('bounded response', () => {
  it('is required of a replica that has answered a write, as long as nothing happens', () => {
    const hanging = (between: (script: Script) => void) =>
      told((script) => {
        call(script, 'ok', 1, 1.1);
        between(script);
        call(script, 'info', 3, 5);
      });
    expect(hanging(() => {})).toEqual(['bounded-response 5']);
    expect(hanging((script) => script.fault(2, 0, 'start', 'crash', [0]))).toEqual([]);
    expect(hanging((script) => script.role(2, 0, 'leader', 2))).toEqual([]);
    expect(told((script) => call(script, 'info', 3, 5))).toEqual([]);
    // A lease answers reads though nobody else is heard.
    expect(
      told((script) => {
        call(script, 'ok', 1, 1.1, 'read');
        call(script, 'info', 3, 5);
      }),
    ).toEqual([]);
  });

  it('applies from the start, and again once the keys that a fault blocked must have recovered', () => {
    const hanging = (at: number, hasFault: boolean) =>
      told(
        (script) => {
          if (hasFault) script.fault(1, 0, 'end', 'crash', [0]);
          call(script, 'ok', at, at + 0.1);
          call(script, 'info', at + 1, at + 3);
        },
        { recovery: 10 * SECOND },
      );
    expect(hanging(2, false)).toEqual(['bounded-response 5']);
    expect(hanging(10, true)).toEqual([]);
    expect(hanging(12, true)).toEqual(['bounded-response 15']);
  });

  it('is broken by an answer that comes late, and by a call that never ends', () => {
    expect(
      told((script) => {
        call(script, 'ok', 1, 1.1);
        call(script, 'ok', 2, 4);
      }),
    ).toEqual(['bounded-response 4']);
    const endless = { service: 'store', client: 'probes', node: 10, f: 'read', invokedAt: micros(2) } as const;
    expect(told((script) => call(script, 'ok', 1, 1.1), { waiting: [{ ...endless, waited: micros(98) }] })).toEqual([
      'bounded-response 100',
    ]);
  });

  it('blames no node for what chance explains, and takes as much evidence as that needs', () => {
    const hangs = (count: number, apart: boolean) =>
      told(
        (script) => {
          call(script, 'ok', 1, 1.1);
          for (let i = 0; i < count; i++) {
            call(script, 'info', 10 * i + 10, 10 * i + 12);
            if (apart) call(script, 'ok', 10 * i + 15, 10 * i + 15.1);
          }
        },
        { once: 1000 },
      );
    expect(hangs(2, true)).toEqual([]);
    expect(hangs(4, true)).toEqual(['bounded-response 42']);
    // One long delay may be behind all of them.
    expect(hangs(4, false)).toEqual([]);
  });

  it('shows in any run of a store whose writes hang now and then', () => {
    const forgetful: ConsensusProtocol = {
      ...raft,
      name: 'forgetful',
      create(environment, machine, config) {
        const consensus = raft.create(environment, machine, config);
        let proposals = 0;
        return {
          ...consensus,
          propose(command) {
            const lost = ++proposals % 3 === 0;
            return lost ? { status: 'accepted', position: { index: 1e9, term: 1 } } : consensus.propose(command);
          },
        };
      },
    };
    const violations = (consensus: string, load = 'kind: probe, every: 1s') => {
      const text = `
name: Probed
duration: 40s
topology: {nodes: 3}
services: {store: {kind: replicated-store, consensus: ${consensus}}}
clients: {probes: {target: store, timeout: 1s, ${load}}}
`;
      const parsed = parseScenario({ name: 'probed.yaml', text, sha256: '' });
      if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join());
      return runScenario(parsed.scenario, 1).violations.map(({ property }) => property);
    };
    expect(withConsensus(forgetful, () => violations('forgetful'))).toEqual(['bounded-response']);
    expect(violations('raft')).toEqual([]);
    const closedLoop = 'concurrency: 3, think: 1s, mix: {write: 100%}';
    expect(withConsensus(forgetful, () => violations('forgetful', closedLoop))).toEqual(['bounded-response']);
  });

  it.each([
    ['their own calls', 'store', '5s'],
    ['the calls of another store on the same nodes', 'other', '5s'],
    ['attempts that have timed out', 'store', '150ms'],
  ])('lets callers wait for the CPU behind %s', (_, target, timeout) => {
    const cpu = (name: string) => (name === target ? '2ms' : '10us');
    const { violations } = runText(`duration: 2s
warmup: 3s
topology: {nodes: 1, node: {cores: 1, disk: {fsync: 1ms}}, links: {same-zone: {latency: 250us}}}
services:
  store: {kind: replicated-store, consensus: raft, cpu: {request: ${cpu('store')}}}
  other: {kind: replicated-store, consensus: raft, cpu: {request: ${cpu('other')}}}
clients:
  users: {target: ${target}, concurrency: 100, mix: {write: 100%}, timeout: ${timeout}}
  probes: {kind: probe, target: store, every: 200ms, timeout: 5s}`);
    expect(violations).toEqual([]);
  });
});
