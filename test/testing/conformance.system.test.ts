/** The conformance tests of each kind tell what is wrong with slips that are easily made. */

import { describe, expect, it } from 'vitest';
import { alignment } from '../../examples/plugins/alignment.ts';
import { raidRebuild } from '../../examples/plugins/raid-rebuild.ts';
import { realTimeOrder } from '../../examples/plugins/real-time-order.ts';
import { sortedRows } from '../../examples/plugins/sorted-rows.ts';
import { squareRootStaffing } from '../../examples/plugins/square-root-staffing.ts';
import { stack } from '../../examples/plugins/stack.ts';
import type { BalancerEnvironment, BalancingAlgorithm } from '../../src/algorithms/balancing/balancer.ts';
import type { ClientLibrary, OperationOutcome } from '../../src/algorithms/client-library/client-library.ts';
import { etcdClient } from '../../src/algorithms/client-library/etcd-client.ts';
import { sessionClient } from '../../src/algorithms/client-library/session-client.ts';
import type { StoreRequest } from '../../src/algorithms/client-library/store-messages.ts';
import type { DetectionAlgorithm } from '../../src/algorithms/detection/detector.ts';
import { fixedTimeout } from '../../src/algorithms/detection/fixed-timeout.ts';
import { clientGo } from '../../src/algorithms/election/client-go.ts';
import type { ElectionRecipe } from '../../src/algorithms/election/election.ts';
import { keyValue } from '../../src/algorithms/state-machine/key-value.ts';
import { lockService } from '../../src/algorithms/state-machine/lock-service.ts';
import type { FaultKind } from '../../src/engine/faults/fault-kind.ts';
import type { Invariant } from '../../src/engine/verify/invariant.ts';
import { checkAutoscaler } from '../../src/testing/conformance/check-autoscaler.ts';
import { checkBalancer } from '../../src/testing/conformance/check-balancer.ts';
import { checkClientLibrary } from '../../src/testing/conformance/check-client-library.ts';
import { checkDetector } from '../../src/testing/conformance/check-detector.ts';
import { checkElection } from '../../src/testing/conformance/check-election.ts';
import { checkFault } from '../../src/testing/conformance/check-fault.ts';
import { checkInvariant } from '../../src/testing/conformance/check-invariant.ts';
import { checkModel } from '../../src/testing/conformance/check-model.ts';
import { checkScheduler } from '../../src/testing/conformance/check-scheduler.ts';
import { checkStateMachine } from '../../src/testing/conformance/check-state-machine.ts';
import { disableShrinking } from '../disable-shrinking.ts';

describe('a balancer', () => {
  const picking = (pick: (environment: BalancerEnvironment, count: number) => number): BalancingAlgorithm => ({
    name: 'mine',
    summary: '',
    source: '',
    complexity: '',
    options: {},
    create(environment) {
      let count = 0;
      return {
        update(backends) {
          count = backends.length;
        },
        pick: () => pick(environment, count),
        sent() {},
        ended() {},
      };
    },
  });
  const first = picking(({ available }, count) => Array.from({ length: count }, (_, i) => i).findIndex(available));
  let turn = 0;

  it.each([
    [
      'is blind',
      picking((_, count) => count - 1),
      /^mine fails the conformance test of availability: picked 0 where no backend is available, not −1/,
    ],
    [
      'counts from 1',
      picking((_, count) => count || -1),
      /^mine fails the conformance test of availability: picked 1 of 1 backends/,
    ],
    [
      'keeps a count for all',
      picking(({ available }, count) => {
        const up = Array.from({ length: count }, (_, i) => i).filter(available);
        return up.length === 0 ? -1 : up[turn++ % up.length];
      }),
      /^mine fails the conformance test of repeatability: request \d+ went to backend/,
    ],
    [
      'has a favourite',
      first,
      /^mine fails the conformance test of reachability: backends 1, 2, .* got none of 6000 requests$/,
    ],
  ])('that %s', (_, algorithm, message) => {
    expect(() => checkBalancer(algorithm)).toThrow(message);
  });

  it('may fail a conformance test on purpose', () => checkBalancer(first, { ignore: ['reachability'] }));
});

it('tells what an autoscaler does wrong', () => {
  const wanting = (replicas: number) => ({
    ...squareRootStaffing,
    create: () => ({ decide: () => ({ replicas, reason: 'so' }) }),
  });
  expect(() => checkAutoscaler(wanting(2.5))).toThrow(
    /fails the conformance test of bounds: wants 2\.5 instances, where \d+ to \d+ are/,
  );
  const { beta } = squareRootStaffing.options;
  const asking = { ...squareRootStaffing, options: { beta: { ...beta, default: undefined } } };
  expect(() => checkAutoscaler(asking)).toThrow('the option beta has no default: say what to try');
  checkAutoscaler(asking, { numRuns: 5, options: { beta: [0, 2] } });
});

it('tells what a scheduler does wrong', () => {
  const greedy = { ...alignment, create: () => greedily() };
  expect(() => checkScheduler(greedy)).toThrow(
    /fails the conformance test of capacity: (has started more on|starts task)/,
  );
});

it('tells what an election recipe does wrong', () => {
  disableShrinking();
  const alike: ElectionRecipe = {
    ...clientGo,
    name: 'alike',
    create: (environment, options) => clientGo.create({ ...environment, lead: () => environment.lead(1) }, options),
  };
  expect(() => checkElection(alike)).toThrow(/alike fails the conformance test of fencing: \S+ is violated/);
});

it('tells what a failure detector does wrong', () => {
  const judging = (verdict: 'failed' | 'cleared'): DetectionAlgorithm => ({
    ...fixedTimeout,
    name: 'mine',
    create: (environment, options) =>
      fixedTimeout.create(
        { ...environment, judge: (peer, change) => change === verdict && environment.judge(peer, change) },
        options,
      ),
  });
  expect(() => checkDetector(judging('cleared'))).toThrow(/^mine fails the conformance test of completeness: /);
  expect(() => checkDetector(judging('failed'))).toThrow(
    /^mine fails the conformance test of recovery: n\d is still marked failed/,
  );
});

/** Starts whatever comes on the first machine. */
function greedily() {
  const waiting: number[] = [];
  return {
    machine() {},
    submit: (tasks: readonly { readonly id: number }[]) => void waiting.push(...tasks.map(({ id }) => id)),
    withdraw: (task: number) => void waiting.splice(waiting.indexOf(task), 1),
    ended() {},
    next() {
      const task = waiting.shift();
      return task === undefined ? undefined : { place: [{ task, machine: 0 }], preempt: [] };
    },
  };
}

describe('a state machine', () => {
  it('passes the conformance tests, with hardly any sessions too', () => {
    checkStateMachine(keyValue, { options: { sessions: [1, 2, 65_536] } });
    checkStateMachine(lockService, { options: { sessions: [1, 2, 65_536] } });
  });

  type State = ReturnType<typeof sortedRows.create>;

  it.each<[string, Partial<typeof sortedRows>, RegExp]>([
    [
      'carries out what is repeated',
      { apply: (state, { session: _, ...command }) => sortedRows.apply(state, command) },
      /^sorted-rows fails the conformance test of sessions: .* was carried out once more when it was repeated/,
    ],
    [
      'loses its sessions in snapshots',
      { restore: ({ cells }) => sortedRows.restore({ cells, sessions: [] }) },
      /^sorted-rows fails the conformance test of snapshots: .* was answered/,
    ],
    [
      'shares its keys with its snapshots',
      {
        snapshot: (state) => ({ data: state as never, bytes: 0 }),
        restore: (data) => ({ ...(data as unknown as State) }),
      },
      /^sorted-rows fails the conformance test of snapshots: .* was answered/,
    ],
    [
      'swaps whatever it finds',
      {
        apply: (state, command) =>
          sortedRows.apply(state, { ...command, op: command.op === 'cas' ? 'write' : command.op }),
      },
      /^sorted-rows fails the conformance test of meaning: \{"op":"cas",.* was answered \{"status":"ok",.*, not \{"status":"mismatch",/,
    ],
  ])('that %s', (_, slip, message) => {
    expect(() => checkStateMachine({ ...sortedRows, ...slip })).toThrow(message);
  });
});

describe('a client library', () => {
  it('passes the conformance tests', () => checkClientLibrary(sessionClient));

  it('passes them with the route of etcd', () =>
    checkClientLibrary(etcdClient, { options: { keepAliveTime: [10_000_000], requireLeader: [false, true] } }));

  /** What it sends, or what it tells of its calls, is not what the usual one would. */
  const slip = (change: {
    readonly sent?: (request: StoreRequest) => StoreRequest | undefined;
    readonly told?: (outcome: OperationOutcome) => OperationOutcome;
  }): ClientLibrary => ({
    ...sessionClient,
    create(environment, plan, observer) {
      const { sent = (request) => request, told = (outcome) => outcome } = change;
      const send: typeof environment.send = (to, message, bytes) => {
        const request = sent(message as StoreRequest);
        if (request !== undefined) environment.send(to, request, bytes);
      };
      const completed: typeof observer.completed = (call, outcome) => observer.completed(call, told(outcome));
      return sessionClient.create({ ...environment, send }, plan, { ...observer, completed }, {});
    },
  });

  it.each<[string, ClientLibrary, RegExp]>([
    [
      'opens a session for each attempt',
      slip({
        sent({ command, ...request }) {
          const { session } = command;
          return { ...request, command: { ...command, session: session && { ...session, sequence: request.attempt } } };
        },
      }),
      /^session-client fails the conformance test of (outcomes|sessions): /,
    ],
    [
      'takes silence for a no',
      slip({ told: (outcome) => (outcome.type === 'info' ? { ...outcome, type: 'fail' } : outcome) }),
      /^session-client fails the conformance test of outcomes: \w+ of \w, operation \d+, ended as fail, and took effect/,
    ],
    [
      'forgets its sessions',
      slip({ sent: ({ command: { session: _, ...command }, ...request }) => ({ ...request, command }) }),
      /^session-client fails the conformance test of outcomes: cas of \w, operation \d+, ended as fail, and took effect/,
    ],
  ])('that %s', (_, library, message) => {
    expect(() => checkClientLibrary(library)).toThrow(message);
  });
});

it('tells what a fault does wrong', () => {
  disableShrinking();
  const changed = (more: Partial<FaultKind>) => () => checkFault({ ...raidRebuild, ...more }, { numRuns: 20 });
  expect(changed({ example: '{raid-rebuild: n9, at: 1s}' })).toThrow(
    /^raid-rebuild fails the conformance test of example: .*n9/,
  );
  const forEver: FaultKind['inject'] = ({ cluster, servers }) => {
    for (const node of servers) cluster.faultDisk(node, { type: 'full' });
    return undefined;
  };
  expect(changed({ inject: forEver })).toThrow(
    'raid-rebuild fails the conformance test of undoing: liveness is violated',
  );
  const stalled: FaultKind['inject'] = ({ cluster, servers }) => {
    const ends = servers.map((node) => cluster.faultDisk(node, { type: 'slow', factor: 1, stall: 10_000_000 }));
    return () => {
      for (const end of ends) end();
    };
  };
  expect(changed({ inject: stalled, degradation: undefined, effects: undefined })).toThrow(
    'are of unknown cause: it has no `degradation`',
  );
});

it('tells what an invariant does wrong', () => {
  const watch: Invariant['watch'] = (trace, { report }) => {
    trace.subscribe('node', ({ time, change }) => {
      if (change === 'crash') report(time, 'a crash');
    });
    return () => {};
  };
  const strict = { ...realTimeOrder, name: 'no-crash', watch };
  expect(() => checkInvariant(strict)).toThrow(
    /^no-crash fails the conformance test of truth: \S+ breaks it after .* a crash/,
  );
});

it('tells what a model does wrong', () => {
  let count = 0;
  const counting = { ...stack, queries: { top: () => count++ } };
  expect(() => checkModel(counting)).toThrow(/^stack fails the conformance test of repeatability: top answered/);
  const changing = { ...stack, operations: { push: (items: unknown[]) => ({ state: [], answer: items.push(1) }) } };
  expect(() => checkModel(changing as never)).toThrow('object is not extensible');
});
