/** What a lease is worth, on whole runs: client-go's, with its holder paused for longer than it lasts, or on a slow clock. */
import { describe, expect, it } from 'vitest';
import { clientGo } from '../../../src/algorithms/election/client-go.ts';
import type { Candidate, CandidateEnvironment } from '../../../src/algorithms/election/election.ts';
import { withElection } from '../../../src/algorithms/election/registry.ts';
import type { ParameterValues } from '../../../src/core/parameters.ts';
import { SECOND } from '../../../src/core/time.ts';
import type { RunResult } from '../../../src/engine/measure/result.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import type { RunElection } from '../../../src/service-kinds/worker-group/measure/election-metrics.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';

const run = (group: string, faults: string, duration = '3min'): RunResult & { readonly group: RunElection } => {
  const text = `
name: lease
duration: ${duration}
warmup: 1min
topology: {nodes: 5}
services:
  locks: {kind: replicated-store, consensus: raft, nodes: n1..n3}
  workers: {kind: worker-group, nodes: [n4, n5], store: locks, ${group}}
faults: [${faults}]
`;
  const parsed = parseScenario({ name: 'lease.yaml', text, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  const result = runScenario(parsed.scenario, 1);
  return { ...result, group: result.elections?.workers as RunElection };
};

const PAUSE = '{pause: leader of workers, at: 30s, for: 25s}';
const CUT_OFF = '{isolate: leader of workers, at: 30s, for: 2min}';

describe('a leader that is paused for longer than its lease', () => {
  it('overwrites what its successor has written', () => {
    const { group, violations } = run('election: client-go, fence: false', PAUSE);
    expect(group).toMatchObject({ elections: 1, refusedWrites: 0 });
    expect(group.staleWrites).toBeGreaterThan(0);
    // Nobody promised anything else.
    expect(violations).toEqual([]);
  });

  it('is refused where the storage checks tokens, though it leads beside its successor all the same', () => {
    const { group, violations } = run('election: client-go', PAUSE);
    expect(group).toMatchObject({ elections: 1, staleWrites: 0 });
    expect(group.refusedWrites).toBeGreaterThan(0);
    // It reads who leads and goes on, until its round of renewals has failed for the renew deadline.
    expect(group.twoLeadersSeconds).toBeCloseTo(10, 1);
    expect(violations).toEqual([]);
  });
});

it('is given up in time by a leader that reaches no node', () => {
  const { group } = run('election: client-go, fence: false', CUT_OFF);
  expect(group).toMatchObject({ elections: 1, twoLeadersSeconds: 0, staleWrites: 0 });
});

it('is taken over by workers that have crashed before', () => {
  const { group } = run('election: client-go', '{crash: leader of workers, at: [10s, 1min, 110s], for: 15s}');
  expect(group).toMatchObject({ elections: 3, takeover: { count: 3 } });
});

/** Recipes that are wrong in one place, as some were that shipped. */
describe('the metrics show', () => {
  const amiss = (
    create: (environment: CandidateEnvironment, options: ParameterValues) => Candidate,
    faults = CUT_OFF,
  ): ReturnType<typeof run> =>
    withElection({ ...clientGo, name: 'amiss', create }, () => run('election: amiss', faults));

  it('a callback that is not called when the lease is lost', () => {
    // kubernetes/kubernetes#23731, #44887
    const { group } = amiss((environment, options) => clientGo.create({ ...environment, stop() {} }, options));
    expect(group.twoLeadersSeconds).toBeGreaterThan(60);
  });

  it('a stop hook that takes longer than the lease', () => {
    // cilium/cilium#42920
    const HOOK = 7;
    const { group } = amiss((environment, options) => {
      const stop = (): void => environment.setTimer(HOOK, 20 * SECOND);
      const candidate = clientGo.create({ ...environment, stop }, options);
      return { ...candidate, timeout: (id) => (id === HOOK ? environment.stop() : candidate.timeout(id)) };
    });
    expect(group.twoLeadersSeconds).toBeGreaterThan(10);
  });

  it('an expiry that is judged by one’s own settings and not by those of the holder', () => {
    // fabric8io/kubernetes-client#7258: a hasty candidate beside a patient holder, which is cut off for less than its lease.
    const hasty = { leaseDuration: 3 * SECOND, renewDeadline: 2 * SECOND, retryPeriod: SECOND };
    const cutOff = '{crash: n4, at: 1s, for: 25s}, {isolate: n5, at: 1min, for: 8s}';
    const beside = (create: typeof clientGo.create): RunElection =>
      amiss(
        (environment, options) =>
          environment.identity.startsWith('n4')
            ? create(environment, { ...options, ...hasty })
            : clientGo.create(environment, options),
        cutOff,
      ).group;
    expect(beside(clientGo.create).twoLeadersSeconds).toBe(0);
    expect(beside(judgingByOwnLease).twoLeadersSeconds).toBeGreaterThan(1);
  });

  it('tokens that do not grow', () => {
    const { violations } = amiss(
      (environment, options) => clientGo.create({ ...environment, lead: () => environment.lead(1) }, options),
      PAUSE,
    );
    expect(new Set(violations.map(({ property }) => property))).toEqual(new Set(['election-safety', 'fencing']));
  });
});

/** Reads its own lease duration into every record. */
function judgingByOwnLease(environment: CandidateEnvironment, options: ParameterValues): Candidate {
  const written = new Map<unknown, string>();
  const candidate = clientGo.create(
    {
      ...environment,
      ask: (call, request, timeout) => {
        const expected = request.op === 'cas' ? (written.get(request.expected) ?? request.expected) : null;
        environment.ask(call, request.op === 'cas' ? { ...request, expected } : request, timeout);
      },
    },
    options,
  );
  return {
    ...candidate,
    answered(call, answer) {
      if (answer.status !== 'ok' || typeof answer.value !== 'string') return candidate.answered(call, answer);
      const value = JSON.stringify({ ...JSON.parse(answer.value), leaseDuration: options.leaseDuration });
      written.set(value, answer.value);
      candidate.answered(call, { status: 'ok', value });
    },
  };
}
