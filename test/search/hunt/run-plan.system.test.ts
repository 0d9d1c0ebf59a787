import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { raft } from '../../../src/algorithms/consensus/raft/raft.ts';
import { registerConsensus } from '../../../src/algorithms/consensus/registry.ts';
import type { Message } from '../../../src/algorithms/environment.ts';
import { SECOND } from '../../../src/core/time.ts';
import type { Plan } from '../../../src/search/hunt/plan.ts';
import { EXCEPTION, type RunPlanOptions, runPlan, UNFINISHED } from '../../../src/search/hunt/run-plan.ts';

const QUIET: Plan = {
  seed: 1,
  protocol: 'raft',
  options: { electionTimeout: { min: 150_000, max: 300_000 }, heartbeatInterval: 50_000 },
  voters: 3,
  spares: 0,
  transport: 'stream',
  latency: { min: 1000, max: 5000 },
  fsync: { min: 1000, max: 1000 },
  duration: 20 * SECOND,
  operations: [
    { at: 600_000, f: 'write', key: 'x', client: 0 },
    { at: 700_000, f: 'read', key: 'x', client: 1, via: 2 },
  ],
  adminOperations: [],
  faults: [],
  healing: { at: 3 * SECOND, without: [], within: 10 * SECOND },
};

describe('runPlan', () => {
  it('is a pure function of the plan', () => {
    const [first, second] = [runPlan(QUIET), runPlan(QUIET)];
    expect(first).toEqual(second);
    expect(first.violations).toEqual([]);
    expect(first.states.length).toBeGreaterThan(3);
    expect(runPlan({ ...QUIET, seed: 2 }).fingerprint).not.toBe(first.fingerprint);
  });

  it('ends a while after each kind of call was answered after the healing', () => {
    let last = 0;
    runPlan(QUIET, { watch: (trace) => trace.subscribe('message', ({ time }) => (last = time)) });
    expect(last).toBeGreaterThan(3 * SECOND);
    expect(last).toBeLessThan(5 * SECOND);
  });

  it('blames no write that waits for a snapshot on a slow disk', () => {
    const plan = JSON.parse(readFileSync(new URL('write-behind-snapshot.json', import.meta.url), 'utf8')) as Plan;
    let longest = 0;
    const { violations } = runPlan(plan, {
      watch: (trace) => trace.subscribe('operation', ({ waited = 0 }) => (longest = Math.max(longest, waited))),
    });
    expect(longest).toBeGreaterThan(4 * plan.fsync.max);
    expect(violations).toEqual([]);
  });

  it('heals everything but those who stay cut off', () => {
    const faults: Plan['faults'] = [
      { kind: 'crash', groups: ['all nodes'], at: SECOND, parameters: {} },
      { kind: 'pause', groups: ['n1'], at: 2 * SECOND, parameters: {} },
    ];
    const healing = { at: 3 * SECOND, without: [2], within: 10 * SECOND };
    const isolated: string[] = [];
    const outcome = runPlan(
      { ...QUIET, faults, healing },
      {
        watch: (trace) =>
          trace.subscribe('fault', ({ phase, description }) => {
            if (phase === 'start') isolated.push(description);
          }),
      },
    );
    expect(outcome.violations).toEqual([]);
    expect(isolated.at(-1)).toBe('isolation of n3');
  });

  it('gets going though a node is heard and does not hear, the leader included', () => {
    for (const machine of [0, 1, 2]) {
      const healing = { at: 3 * SECOND, without: [machine], within: 10 * SECOND, deaf: true };
      const faults: string[] = [];
      const watch: RunPlanOptions['watch'] = (trace) =>
        trace.subscribe('fault', ({ phase, description }) => {
          if (phase === 'start') faults.push(description);
        });
      expect(runPlan({ ...QUIET, healing }, { watch }).violations).toEqual([]);
      expect(faults.at(-1)).toMatch(new RegExp(`^one-way partition from n. and n. to n${machine + 1}$`));
    }
  });

  it('tolerates a shrunk plan without a node that could be cut off one way', () => {
    const healing = { at: 3 * SECOND, without: [0], within: 10 * SECOND, deaf: true };
    expect(runPlan({ ...QUIET, voters: 1, operations: [], healing }).violations).toMatchObject([
      { property: 'liveness' },
    ]);
  });

  it('reports a cluster that does not get going again, and what every node waits for', () => {
    const healing = { at: 3 * SECOND, without: [1, 2], within: 10 * SECOND };
    const [violation] = runPlan({ ...QUIET, healing }).violations;
    expect(violation.property).toBe('liveness');
    expect(violation.detail).toMatch(/store@n1 .* waits for/);
    expect(violation.detail).toContain('when all faults but isolation of n2 and n3 had ended');
  });

  it('reports a replica that does not catch up, though writes get through, and goes on until it has', () => {
    const deafTo = (name: string, deaf: (message: Message, now: number) => boolean): Plan => {
      registerConsensus({
        ...raft,
        name,
        create(environment, machine, config) {
          const consensus = raft.create(environment, machine, config);
          const { self } = environment;
          return {
            ...consensus,
            receive(from, message) {
              if (self !== 2 || !deaf(message, environment.now())) consensus.receive(from, message);
            },
          };
        },
      });
      return { ...QUIET, protocol: name };
    };
    const isAppend = ({ kind }: Message) => kind === 'raft/append';
    const [violation] = runPlan(deafTo('deaf', isAppend)).violations;
    expect(violation).toMatchObject({ property: 'liveness', atSeconds: 13 });
    expect(violation.detail).toMatch(/^store@n3 had not caught up by 13 s: it lacks index \d+, acknowledged at 7/);
    expect(violation.detail).toMatch(/store@n3 is follower .*, its leader is n[12], .*; waits for index 1\n?/);

    let last = 0;
    const late = deafTo('late', (message, now) => isAppend(message) && now < 6 * SECOND);
    const outcome = runPlan(late, { watch: (trace) => trace.subscribe('message', ({ time }) => (last = time)) });
    expect(outcome.violations).toEqual([]);
    expect(last).toBeGreaterThan(6 * SECOND);
    expect(last).toBeLessThan(7 * SECOND);
  });

  it('reports a read that a replica leaves without an answer, though its client gets one elsewhere', () => {
    registerConsensus({
      ...raft,
      name: 'tight-lipped',
      create: (environment, machine, config) => raft.create(environment, { ...machine, readFailed() {} }, config),
    });
    const operations = [0, 1, 2].map((via) => ({ at: SECOND, f: 'read', key: 'x', client: via, via }) as const);
    const [violation] = runPlan({ ...QUIET, protocol: 'tight-lipped', operations }).violations;
    expect(violation).toMatchObject({ property: 'liveness', atSeconds: 13 });
    expect(violation.detail).toMatch(/^store@n\d has never answered a read of x that it had accepted/);
  });

  it('blames no node for a write that waits for a heartbeat because its datagram has overtaken another', () => {
    const operations = Array.from({ length: 400 }, (_, i) => {
      const at = SECOND + Math.floor(i / 2) * 77_000;
      return { at, f: 'write', key: 'x', client: 0 } as const;
    });
    const shaky = { transport: 'datagram', latency: { min: 1000, max: 5000 }, fsync: { min: 0, max: 0 } } as const;
    const plan = { ...QUIET, ...shaky, operations, duration: 20 * SECOND, healing: undefined };
    for (const seed of [1, 2, 3]) expect(runPlan({ ...plan, seed }).violations).toEqual([]);
  });

  it('does not flood a log behind slow disks with the attempts of its own client', () => {
    const options = { electionTimeout: { min: 40 * SECOND, max: 80 * SECOND }, readMode: 'log' };
    const narrow = { alpha: 2, maxUncommittedBytes: 50 };
    const healing = { at: 300 * SECOND, without: [], within: 2000 * SECOND, first: 'read' } as const;
    const operations = Array.from(
      { length: 30 },
      () => ({ at: 298 * SECOND, f: 'read', key: 'x', client: 0 }) as const,
    );
    const slow = { fsync: { min: 4 * SECOND, max: 4 * SECOND }, duration: 2300 * SECOND, operations, healing };
    const plan = { ...QUIET, ...slow, protocol: 'multi-paxos', options: { ...options, ...narrow } };
    let attempts = 0;
    const watch: RunPlanOptions['watch'] = (trace) =>
      trace.subscribe('operation', (call) => {
        if (call.client === 'healed' && call.f === 'read') attempts = Math.max(attempts, call.attempts ?? 0);
      });
    expect(runPlan(plan, { watch }).violations).toEqual([]);
    expect(attempts).toBeGreaterThan(0);
    expect(attempts).toBeLessThan(50);
  });

  it('reports an order that is refused for ever, but not of a protocol that takes none', () => {
    const taking = (changes: number): Plan => {
      const name = `takes-${changes}`;
      registerConsensus({
        ...raft,
        name,
        create(environment, machine, config) {
          const consensus = raft.create(environment, machine, config);
          const isTired = (): boolean => consensus.status().membership.voters.length >= 3 + changes;
          return {
            ...consensus,
            changeMembership: (change) => (isTired() ? { status: 'busy' } : consensus.changeMembership(change)),
          };
        },
      });
      const adminOperations = [3, 4].map((node) => ({ at: SECOND, type: 'add-voter', nodes: [node] }) as const);
      return { ...QUIET, protocol: name, spares: 2, adminOperations };
    };
    expect(runPlan(taking(0)).violations).toEqual([]);
    expect(runPlan(taking(1)).violations[0].detail).toMatch(/^store has not carried out the admin operation add-voter/);
    expect(runPlan(taking(2)).violations).toEqual([]);
  });

  it('reports reads that no new leader answers before a client writes', () => {
    registerConsensus({
      ...raft,
      name: 'idle-reader',
      create(environment, machine, config) {
        let proposed = false;
        const consensus = raft.create(environment, machine, config);
        return {
          ...consensus,
          propose(command) {
            proposed = true;
            return consensus.propose(command);
          },
          read: (token) => (proposed ? consensus.read(token) : machine.readFailed(token)),
        };
      },
    });
    const faults: Plan['faults'] = [{ kind: 'crash', groups: ['all nodes'], at: SECOND, for: 1000, parameters: {} }];
    const plan = { ...QUIET, protocol: 'idle-reader', faults };
    expect(runPlan(plan).violations).toEqual([]);
    const [violation] = runPlan({ ...plan, healing: { ...QUIET.healing!, first: 'read' } }).violations;
    expect(violation).toMatchObject({ property: 'liveness', detail: expect.stringMatching(/^none of 5 reads was/) });
  });

  it('reports a storm of messages, which would take for ever to get to the bound', () => {
    registerConsensus({
      ...raft,
      name: 'storming',
      create(environment, machine, config) {
        const echo = (to: number, message: Message) => environment.send(to, message, 64);
        return {
          ...raft.create(environment, machine, config),
          start() {
            for (let i = 0; i < 200; i++) echo((environment.self + 1) % 3, { kind: 'raft/heartbeat' });
          },
          receive: echo,
        };
      },
    });
    const { violations } = runPlan({ ...QUIET, protocol: 'storming', latency: { min: 1000, max: 1000 } });
    expect(violations[0]).toMatchObject({
      property: 'liveness',
      detail: expect.stringContaining('a storm of messages or timers'),
    });
  });

  it('reports a run that was cut off where no liveness is required, whatever counts', () => {
    const endless = { ...QUIET, healing: undefined, duration: 3600 * SECOND };
    const unfinished = {
      property: UNFINISHED,
      detail: expect.stringMatching(/^cut off after 2001 events by .* of 3600 s/),
    };
    expect(runPlan(endless, { storm: 2000 }).violations).toMatchObject([unfinished]);
    expect(runPlan(endless, { storm: 2000, counts: () => false }).violations).toMatchObject([unfinished]);
    const ignored = runPlan(QUIET, { storm: 200, counts: (property) => property !== 'liveness' });
    expect(ignored.violations).toMatchObject([{ property: UNFINISHED }]);
  });

  it('reports what a protocol throws', () => {
    registerConsensus({
      ...raft,
      name: 'throwing',
      create(environment, machine, config) {
        const consensus = raft.create(environment, machine, config);
        return {
          ...consensus,
          propose() {
            throw new TypeError('no log');
          },
        };
      },
    });
    const [violation] = runPlan({ ...QUIET, protocol: 'throwing' }).violations;
    expect(violation).toMatchObject({ property: EXCEPTION, detail: expect.stringContaining('TypeError: no log') });
  });

  it('reports what a protocol throws when it is created', () => {
    registerConsensus({
      ...raft,
      name: 'odd',
      create(environment, machine, config) {
        if (config.voters.length % 2 === 0) throw new RangeError('an even cluster');
        return raft.create(environment, machine, config);
      },
    });
    expect(runPlan({ ...QUIET, protocol: 'odd' }).violations).toEqual([]);
    expect(runPlan({ ...QUIET, protocol: 'odd', voters: 4 }).violations).toMatchObject([
      { property: EXCEPTION, atSeconds: 0, detail: expect.stringContaining('RangeError: an even cluster') },
    ]);
  });

  it('refuses what is no run', () => {
    expect(() => runPlan({ ...QUIET, protocol: 'nobody' })).toThrow(RangeError);
    expect(() => runPlan({ ...QUIET, faults: [{ kind: 'hex', groups: [], at: 0, parameters: {} }] })).toThrow(
      RangeError,
    );
  });
});
