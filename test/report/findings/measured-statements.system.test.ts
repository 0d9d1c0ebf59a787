import { describe, expect, it } from 'vitest';
import { answerLine } from '../../../src/report/findings/messages.ts';
import { renderSummary } from '../../../src/report/text/summary.ts';
import { isOneOff } from '../../../src/simulation/shortcuts/fault-schedule/interval-context.ts';
import { scenarioOf } from '../../engine/measure/overview/run-text.ts';
import { causesOf, store, web } from '../../simulation/causes/causes-of.ts';

function summaryOf(text: string, options = {}) {
  const found = causesOf(text, options);
  const print = (isBrief: boolean) => renderSummary(found.result, { color: false, width: 200, isBrief });
  return { ...found, answer: answerLine(found.findings, found.result), brief: print(true), full: print(false) };
}

describe('the first line', () => {
  it('has the share of the requests that succeeded, its nines and both counts', () => {
    const { answer } = summaryOf(`duration: 100s
services: {web: {kind: pool, instances: 1, serviceTime: 1ms, startUp: {readiness: 0s}}}
clients: {users: {target: web, arrivals: {constant: 50/s}, timeout: 100ms, retry: none}}
faults: [{pause: web-1, at: 50s, for: 500ms}]`);
    const [, share, failed] = /^([\d.]+) % of the requests succeeded \(2\.3 nines\): (\d+) of 5,000 failed$/.exec(
      answer,
    )!;
    // The requests of the first 400 ms of the pause time out.
    expect(Math.abs(Number(failed) - 21)).toBeLessThanOrEqual(2);
    expect(Number(share)).toBeCloseTo(100 - Number(failed) / 50, 2);
  });
});

it('does not say that a cause varies by seed if only the time of its loss does', () => {
  const { findings } = summaryOf(`duration: 2min
runs: 3
topology: {zones: [a, b, c]}
services: {pg: {kind: replicated-store, instances: 3, product: patroni}}
clients: {app: {target: pg, arrivals: {poisson: 10/s}, mix: {write: 100%}, timeout: 5s, retry: none}}
faults: [{isolate: leader of pg, clients: false, at: 20s, for: 8s}, {crash: leader of pg, at: 27s, for: 70s}]`);
  expect(findings.causeMeasure).toBe('stores.pg.lostWrites');
  expect(findings.causes.map(({ form, isClose }) => [form, isClose])).toEqual([['together', undefined]]);
});

it('names the service whose servers stay ejected after the outage of its database', () => {
  const { findings } = summaryOf(`duration: 1min
services:
  api: {kind: pool, instances: 2, serviceTime: 5ms, calls: [{target: db, timeout: 200ms}], outlierEjection: {consecutiveFailures: 5, baseTime: 40s, maxShare: 100%}, balancers: {panicThreshold: 0%}}
  db: {kind: pool, instances: 1, serviceTime: 2ms}
clients: {users: {target: api, arrivals: {constant: 10/s}, timeout: 2s, retry: none}}
faults: [{kill: db-1, at: 10s, for: 2s}]`);
  expect(findings.causes[0]).toMatchObject({ name: 'kill of db-1', effect: 'api: too few usable servers' });
});

describe('a shortage', () => {
  it('is one cause, with the work that is offered', () => {
    const { findings } = summaryOf(web('{constant: 120/s}', '', ', concurrency: 1, queue: 0'));
    expect(findings.causes.map(({ name }) => name)).toEqual(['web is offered 12 cores of work, and can use 4']);
  });

  it('is not called a lack of capacity if retries bring it about', () => {
    const { findings } = summaryOf(`duration: 2min
services: {web: {kind: pool, instances: 1, node: {cores: 1}, serviceTime: {exponential: 100ms}}}
clients: {users: {target: web, arrivals: {poisson: 9/s}, timeout: 4s, attemptTimeout: 500ms, retry: {attempts: 5}}}`);
    expect(findings.causes.map(({ name }) => name)).toEqual(['requests fail at web without any fault']);
  });
});

describe('causes that are several sources', () => {
  it('each need two replicas of three, however many faults keep one down', () => {
    const { findings } = summaryOf(
      store(`{name: x1, crash: db-1, at: 10s, for: 30s}, {name: x2, crash: db-1, at: 25s, for: 35s},
  {name: y1, crash: db-3, at: 10s, for: 30s}, {name: y2, crash: db-3, at: 25s, for: 35s}`),
    );
    const sets = findings.causes.filter(({ share }) => share >= 0.1).flatMap(({ sources = [] }) => sources);
    expect(sets.length).toBeGreaterThan(2);
    for (const set of sets) expect(set.map((label) => label[0]).sort()).toEqual(['x', 'y']);
  });

  it('make no claim about time', () => {
    const { brief } = summaryOf(`duration: 150s
services: {db: {kind: replicated-store, instances: 2, replication: primary-backup}}
clients: {probes: {kind: probe, target: db, every: 500ms}}
faults: [{crash: db-1, at: 10s, for: 20s}, {crash: db-2, at: 100s, for: 20s}]`);
    expect(brief).toContain('crash of db-1, combined with crash of db-2');
    expect(brief).not.toMatch(/at once|together/);
  });
});

describe('the run without a cause', () => {
  it('is judged in the periods of that cause, and not by a later fault', () => {
    // With this seed, the isolation happens to move the leader away from the replica that is slowed later.
    const { result, full } = summaryOf(
      `duration: 70s
services: {db: {kind: replicated-store, consensus: raft, instances: 3}}
clients: {users: {target: db, arrivals: {constant: 10/s}, timeout: 200ms, retry: none}}
faults: [{name: cut, isolate: leader of db, at: 2s, for: 3s}, {name: slow link, delay: db-2, by: 300ms, at: 60s, for: 3s}]`,
      { seed: 43 },
    );
    expect(result.causes!.causes[0].without!.lossRatio).toBeGreaterThan(1);
    expect(full).toMatch(/“cut” \(isolate\).* this loss goes/);
  });

  it('says on what a harmless fault has no effect', () => {
    const { full } = summaryOf(
      store('{name: lag, delay: db-3, by: 1ms, at: 5s, for: 5s}, {crash: nodes of db, at: 40s, for: 10s}'),
    );
    expect(full).toMatch(/lag +no (clear )?effect on downtime/);
  });
});

describe('the time to recover', () => {
  it('begins when the cause ends, and not when a harmless fault does', () => {
    const { brief, result } = summaryOf(
      web(
        '{schedule: [{rate: 20/s}, {at: 20s, rate: 100/s, for: 10s}]}',
        'faults: [{name: scan, slow-cpu: web-1, factor: 1.01, at: 10s, for: 30s}]',
      ),
    );
    const seconds = Math.round(result.overviewFinalState!.longestIncident!.endSeconds - 30);
    expect(seconds).toBeGreaterThan(12);
    expect(brief).toMatch(new RegExp(`Time to recover +${seconds} s after “traffic × 5” ended`));
  });
});

it.each(['2min', '2h'])('an objective is missed while requests hang, in a run of %s', (duration) => {
  // No request fails. All that begin in the pause of 25 s are answered after it.
  const { brief } = summaryOf(
    `duration: ${duration}
services: {app: {kind: pool, instances: 1, serviceTime: 1ms}}
clients: {users: {target: app, arrivals: {constant: 5/s}, timeout: 30s, retry: none}}
objective: 99.99% within 200ms
faults: [{pause: app-1, at: 15s, for: 25s}]`,
    { budget: 0 },
  );
  expect(brief).toMatch(/Longest incident +25 s\n/);
});

describe('with two clients', () => {
  const text = (objective: string) => `duration: 5min
services:
  checkout: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: bank, timeout: 500ms}]}
  bank: {kind: external, outages: [{at: 30s, for: 10s}]}
  search: {kind: pool, instances: 1, serviceTime: 1ms}
clients:
  buyers: {target: checkout, arrivals: {constant: 10/s}, timeout: 2s, retry: none}
  seekers: {target: search, concurrency: 2, think: 1s, timeout: 14s, retry: none}
faults: [{pause: search-1, at: 100s, for: 60s}]
${objective}`;

  it('the successes of one do not end the outage of the other', () => {
    expect(summaryOf(text(''), { budget: 0 }).brief).toMatch(/Longest incident +(59|60|61) s/);
  });

  it('a rare one does not join two outages between which it had a success', () => {
    const { brief } = summaryOf(
      `duration: 10min
services: {bank: {kind: external, outages: [{at: 1min, for: 1min}, {at: 6min, for: 1min}]}}
clients:
  users: {target: bank, arrivals: {constant: 10/s}, timeout: 1s, retry: none}
  cron: {target: bank, arrivals: {constant: 1/min}, timeout: 1s, retry: none}`,
      { budget: 0 },
    );
    expect(brief).toMatch(/Longest incident +6[01] s/);
  });

  it('an objective says whose requests it covers, and which service failed them', () => {
    // 100 of the 3,000 requests of the buyers fail.
    const { answer, findings } = summaryOf(text('objective: {share: 99%, clients: [buyers]}'));
    expect(answer).toMatch(/^Missed objective: 3\.\d % of the requests from buyers failed/);
    expect(findings.causes[0].failure?.service).toBe('bank');
    expect(summaryOf(text('objective: {share: 90%, clients: [buyers]}'), { budget: 0 }).brief).toContain(
      'objective: 90 % of the requests from buyers succeed',
    );
  });
});

describe('a split vote', () => {
  it('needs a second candidate', () => {
    const { findings } = summaryOf(`duration: 100s
services: {db: {kind: replicated-store, consensus: raft, instances: 3, options: {preVote: false}}}
clients: {probes: {kind: probe, target: db, every: 100ms, timeout: 200ms}}
faults: [{isolate: a follower of db, at: [10s, 40s, 70s], for: 15s}]`);
    expect(findings.causes[0].failure).toEqual({ service: 'db', mechanism: 'election' });
  });
});

describe('a fixed schedule', () => {
  const scaled = (duration: string, service: string, rest: string) =>
    !isOneOff(
      scenarioOf(`duration: ${duration}
services: {web: {kind: pool, instances: 2, serviceTime: 10ms${service}}}
clients: {probes: {kind: probe, target: web}}
${rest}`),
    );

  it('is not scaled up to a year', () => {
    expect(scaled('90d', '', 'faults: [{stop: web-1, every: 7d, for: 5min}]')).toBe(false);
    expect(scaled('90d', ', releases: [{every: 7d}]', '')).toBe(false);
    expect(scaled('1y', '', 'faults: [{stop: web-1, every: 7d, for: 5min}]')).toBe(true);
    expect(scaled('90d', '', 'faults: [{stop: web-1, every: {exponential: 7d}, for: 5min}]')).toBe(true);
  });
});

describe('a harm that fails no request', () => {
  const queue = (faults: string) => `duration: 90s
services:
  mail: {kind: queue, instances: 1, maxDeliveries: 2}
  sender: {kind: pool, instances: 1, serviceTime: 5ms, consumes: mail, calls: [{target: relay}]}
  relay: {kind: pool, instances: 1, serviceTime: 5ms}
clients: {users: {target: mail, arrivals: {poisson: 10/s}, timeout: 200ms, retry: none}}
faults: [{name: outage, kill: relay-1, at: 10s, for: 40s}${faults}]`;

  it('leads with dead letters, also beside a smaller share of failed requests', () => {
    const { answer, named, findings } = summaryOf(queue(', {pause: mail-1, at: 80s, for: 1s}'));
    expect(answer).toMatch(/^Dead letters \(mail\): [34]\d\d$/);
    expect(named).toEqual(['outage']);
    expect(findings.harms.map(({ kind }) => kind)).toEqual(['failed work', 'unavailability']);
  });

  const lagging = (faults: string) => `duration: 1min
services: {db: {kind: replicated-store, instances: 2, replication: primary-backup, options: {acknowledge: asynchronous, reads: any}}}
clients: {users: {target: db, arrivals: {poisson: 40/s}, mix: {read: 50%, write: 50%}, keys: {uniform: 5}}}
${faults}`;

  it('names the one of two faults that makes reads stale', () => {
    const { answer, named } = summaryOf(
      lagging(
        'faults: [{name: fan, slow-cpu: db-1, factor: 1.1, at: 25s}, {name: lag, delay: [db-1, db-2], by: 500ms, at: 20s, for: 30s}]',
      ),
    );
    expect(answer).toMatch(/^Stale reads \(db\): \d+ %$/);
    expect(named).toEqual(['lag']);
  });

  it('names the outage of an optional call for degraded responses', () => {
    const { answer, named } = summaryOf(`duration: 100s
services:
  web: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: ads, required: false, timeout: 100ms}]}
  ads: {kind: pool, instances: 1, serviceTime: 1ms}
clients: {users: {target: web, arrivals: {constant: 10/s}}}
faults: [{name: fan, slow-cpu: web-1, factor: 1.1, at: 10s}, {name: freeze, pause: ads-1, at: 20s, for: 30s}]`);
    expect(answer).toMatch(/^Degraded responses \(web\): 3\d %$/);
    expect(named).toEqual(['freeze']);
  });

  it('has no cause if the scenario has no source and the mechanism is not known', () => {
    const { findings, brief } = summaryOf(`${web('{poisson: 30/s}')}expect: [latency.users.call.p99 < 50ms]`);
    expect(findings.harms[0].isExpectation).toBe(true);
    expect(brief).not.toContain('Cause');
  });
});
