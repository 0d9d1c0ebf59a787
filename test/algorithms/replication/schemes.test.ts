/** Schemes that promise linearizability, with everything breaking that they are made for. */
import { describe, expect, it } from 'vitest';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';

const QUICK = 'heartbeatInterval: 100ms, failureTimeout: 500ms, snapshotEvery: 30, logKept: 5, copyChunk: 1KiB';

const scenarioOf = (replication: string, rest: string, options = QUICK) => {
  const text = `name: schemes
services: {store: {kind: replicated-store, replication: ${replication}, options: {${options}}}}
verify: {linearizability: true}
${rest}`;
  const parsed = parseScenario({ name: 'test', text, sha256: '' }, { force: true });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  return parsed.scenario;
};

const TROUBLE = `duration: 14s
warmup: 1s
topology: {nodes: 3}
clients: {web: {target: store, arrivals: {poisson: 60/s}, keys: {uniform: 5}, mix: {read: 50%, write: 40%, cas: 10%}}}
faults:
  - {crash: each node, every: {exponential: 4s}, for: {exponential: 1s}, to: 10s}
  - {partition: [n1, n2], every: {exponential: 4s}, for: 1s, to: 10s}
  - {partition: [n2, n3], every: {exponential: 4s}, for: 1s, to: 10s}
`;

const SCHEMES = ['primary-backup', 'chain', 'craq'];

describe.each(SCHEMES)('%s', (scheme) => {
  it('answers as one copy would while replicas crash and links break, and is whole again after that', () => {
    let members: readonly number[] = [];
    const result = runScenario(scenarioOf(scheme, TROUBLE), 1, {
      watch: (trace) =>
        trace.subscribe('protocol', ({ event }) => {
          if (event.type === 'membership') members = event.membership.voters;
        }),
    });
    expect(result?.violations).toEqual([]);
    expect(result?.histories?.map(({ verdict }) => verdict)).toEqual(['linearizable']);
    expect(result?.stores?.store.lostWrites).toBe(0);
    expect(members).toHaveLength(3);
  });

  it('forgets what only a replica that restarts at once had, and gives its place to something else', () => {
    const scenario = scenarioOf(
      scheme,
      `duration: 5s
topology: {nodes: 2, node: {disk: {fsync: 20ms}}}
clients: {web: {target: store, arrivals: {poisson: 200/s}, keys: {uniform: 60}, mix: {read: 50%, write: 50%}}}
faults: [{crash: n1, at: 2s, for: 50ms}, {crash: n1, at: 2300ms, for: 20s}]
`,
      'heartbeatInterval: 50ms, failureTimeout: 300ms',
    );
    expect(runScenario(scenario, 3).violations).toEqual([]);
  });

  it('leaves out a replica that lost its disk, even if that crashes again before any node knows', () => {
    const scenario = scenarioOf(
      scheme,
      `duration: 6s
topology: {nodes: 2}
clients: {web: {target: store, arrivals: {poisson: 50/s}, keys: {uniform: 20}, mix: {read: 50%, write: 50%}}}
faults: [{wipe: n1, at: 2s, for: 10ms}, {crash: n1, at: 2010.5ms, for: 10ms}, {crash: n2, at: 5s, for: 20s}]
`,
    );
    expect(runScenario(scenario, 1).violations).toEqual([]);
  });

  it('asks once a beat to take a newcomer in, however long that is not decided', () => {
    // n3 is back and has everything, and what is proposed gets lost.
    const scenario = scenarioOf(
      scheme,
      `duration: 4s
topology: {nodes: 4}
clients: {web: {target: store, arrivals: {poisson: 20/s}, keys: {uniform: 20}, mix: {read: 50%, write: 50%}}}
faults: [{crash: n3, at: 1s, for: 1s}, {tamper: all nodes, messages: configuration/propose, count: 100000, at: 1900ms, for: 1s}]
`,
      'heartbeatInterval: 100ms, failureTimeout: 500ms',
    );
    let proposals = 0;
    runScenario(scenario, 1, {
      watch: (trace) =>
        trace.subscribe('message', ({ type, message }) => {
          if (type === 'send' && message.kind === 'configuration/propose') proposals++;
        }),
    });
    expect(proposals).toBeGreaterThan(2);
    expect(proposals).toBeLessThan(50);
  });
});
