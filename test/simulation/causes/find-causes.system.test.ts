import { describe, expect, it } from 'vitest';
import { causeTables } from '../../../src/report/findings/cause-tables.ts';
import { causeLine } from '../../../src/report/findings/messages.ts';
import { renderSummary } from '../../../src/report/text/summary.ts';
import { causesOf, chain, store, web } from './causes-of.ts';

const RUSH = '{schedule: [{rate: 10/s}, {at: 40s, rate: 80/s, for: 15s}]}';
const HARMLESS = 'faults: [{name: old fan, slow-cpu: web-1, factor: 1.05, at: 20s, for: 60s}]';

describe('the forms of causes', () => {
  it('name a rush, and not the harmless fault that began before it', () => {
    const { named, others, findings, result } = causesOf(web(RUSH, HARMLESS));
    expect(named).toEqual(['traffic × 8']);
    expect(others).toEqual(['old fan: no effect']);
    expect(causeTables(findings, result, false)[0].rows).toEqual([
      ['traffic × 8', 'web', 'overload', expect.stringMatching(/^from 4\d s/), 'this loss goes'],
      ['old fan', '', 'no clear effect on failures', '', expect.stringMatching(/^\d+ % fail$/)],
    ]);
    expect(result.overview?.disturbances).toContainEqual({
      name: 'traffic × 8',
      kind: 'change',
      startSeconds: 40,
      endSeconds: 55,
    });
  });

  it('name a standing fault that is needed together with a later one', () => {
    const { named, findings, result } = causesOf(
      store('{name: dead member, crash: db-1, at: 0s}, {name: panic, crash: db-2, at: 30s, for: 30s}'),
    );
    expect(named).toEqual(['dead member, combined with panic']);
    expect(causeLine(findings, result)).toContain('dead member, combined with panic');
    expect(findings.causes[0]).toMatchObject({ form: 'together', effect: 'db: loss of quorum' });
  });

  it('name both disks of lost blocks, although other seeds lose fewer requests to them', () => {
    const { named } = causesOf(`duration: 2min
services: {files: {kind: file-system, blocks: 300, replicas: 2}}
clients: {readers: {target: files, arrivals: {poisson: 10/s}, timeout: 5s}}
faults: [{name: first, wipe: files-5, at: 20s}, {name: second, wipe: files-7, at: 40s}]`);
    expect(named).toEqual(['first, combined with second']);
  });

  it('need a partition and a crash to lose writes', () => {
    const { findings } = causesOf(`duration: 1min
services: {db: {kind: replicated-store, instances: 2, replication: primary-backup, options: {acknowledge: asynchronous}}}
clients: {users: {target: db, arrivals: {poisson: 30/s}, timeout: 1s, mix: {write: 100%}}}
faults: [{name: link, partition: [db-1, db-2], at: 23s, for: 3s}, {name: crash, crash: leader of db, at: 25s, for: 20s}]`);
    expect(findings.causes[0]).toMatchObject({
      name: 'link, combined with crash',
      effect: 'db: failover to a lagging replica',
    });
  });

  it('name all three faults that a quorum of five needs', () => {
    const faults = ['a', 'b', 'c'].map(
      (name, i) => `{name: ${name}, crash: db-${i + 1}, at: ${10 + 5 * i}s, for: 50s}`,
    );
    expect(causesOf(store(faults.join(), 5)).named).toEqual(['a, combined with b and c']);
  });

  it('name both faults of which either suffices', () => {
    const { named, others } = causesOf(chain('{pause: c-1, at: 10s, for: 30s}, {pause: a-1, at: 11s, for: 29s}'));
    expect(named).toEqual(['either pause of c-1 or pause of a-1']);
    expect(others).toEqual([]);
  });

  it('name any two of three', () => {
    const faults = ['a', 'b', 'c'].map((name, i) => `{name: ${name}, crash: db-${i + 1}, at: 20s, for: 40s}`);
    expect(causesOf(store(faults.join())).named).toEqual(['any 2 of a, b and c']);
  });

  it('name a masked fault only for the part that it would lose', () => {
    const faults = `{name: long, pause: a-1, at: 10s, for: 40s}, {name: early, pause: b-1, at: 10s, for: 15s},
      {name: late, pause: c-1, at: 35s, for: 15s}`;
    const { findings } = causesOf(chain(faults));
    const shares = Object.fromEntries(findings.causes.map(({ name, share }) => [name, share]));
    expect(shares['either long or early']).toBeCloseTo(15 / 40, 1);
    expect(shares['either long or late']).toBeCloseTo(15 / 40, 1);
    expect(shares.long).toBeCloseTo(10 / 40, 1);
    const startOf = (name: string) => findings.causes.find((cause) => cause.name === name)?.when?.startSeconds;
    expect(
      ['either long or early', 'long', 'either long or late'].map((name) => Math.round(startOf(name)! / 5)),
    ).toEqual([2, 5, 7]);
  });

  it('say that a fault helped', () => {
    const { named, others } = causesOf(`duration: 100s
topology: {nodes: 3}
services: {store: {kind: replicated-store, replication: primary-backup, options: {acknowledge: synchronous}}}
clients: {probes: {kind: probe, target: store, every: 500ms}}
faults:
  - {name: hang, slow-disk: n3, stall: 70s, at: 20s, for: 70s}
  - {name: watchdog, isolate: n3, at: 30s, for: 60s}`);
    expect(named).toEqual(['hang']);
    expect(others).toEqual(['watchdog: helped']);
  });

  it('name a fault that suffices for most of a loss, although it shortens the rest', () => {
    // The crash ends the backlog that the rush would leave.
    const faults = 'faults: [{name: reboot, crash: nodes of web, at: 40s, for: 20s}]';
    const { named } = causesOf(web('{schedule: [{rate: 10/s}, {at: 40s, rate: 80/s, for: 20s}]}', faults));
    expect(named.join()).toContain('reboot');
  });

  it('name what the design lacks if the loss needs no source', () => {
    const { named, others } = causesOf(web('{poisson: 60/s}', HARMLESS.replace('20s', '0s')));
    expect(named).toEqual(['web is offered 6 cores of work, and can use 4']);
    expect(others).toEqual(['old fan: no effect']);
  });

  it('keep the usual errors of the design apart from a fault', () => {
    const text = chain('{name: stall, pause: c-1, at: 20s, for: 6s}, {clock-skew: a-1, by: 1ms, at: 5s}').replace(
      'b: {kind: pool, instances: 1, serviceTime: 1ms,',
      'b: {kind: pool, instances: 1, endpoints: {get: {serviceTime: 1ms, errors: 10%}},',
    );
    expect(causesOf(text.replace('{target: b}', '{target: b, retry: none}')).named.toSorted()).toEqual([
      'b: application error',
      'stall',
    ]);
  });

  describe('keep their shares over several seeds', () => {
    const sharesOf = (faults: string) => {
      const text = `duration: 1min
services:
  web: {kind: pool, instances: 2, serviceTime: 1ms, concurrency: 4, queue: 8, calls: [{target: pay}]}
  pay: {kind: external, latency: 200ms, errors: 10%}
clients: {users: {target: web, arrivals: {poisson: 60/s}, timeout: 1s, retry: none}}
faults: [${faults}]`;
      const { causes } = causesOf(text, { runs: 5 }).findings;
      return Object.fromEntries(causes.flatMap(({ name, share }) => (share < 0.005 ? [] : [[name, share]])));
    };

    it('if the design loses in two ways', () => {
      // Eight slots serve 40 of 60 requests a second, and 4 of those get an error.
      expect(sharesOf('')).toEqual({
        'requests fail at web without any fault': expect.closeTo(20 / 24, 1),
        'pay: calls fail': expect.closeTo(4 / 24, 1),
      });
    });

    it('if only the drawn seed knows why messages are late', () => {
      const text = `duration: 40s
services:
  jobs: {kind: queue, instances: 1, objective: 99% within 5s}
  worker: {kind: pool, instances: 1, serviceTime: 250ms, node: {cores: 1}, consumes: jobs}
clients: {users: {target: jobs, arrivals: {constant: 8/s}}}`;
      expect(causesOf(text, { runs: 2 }).named).toEqual(['worker: overload']);
    });

    it('if a fault shares its period with the design', () => {
      const faults = '{name: stall, kill: nodes of web, at: 30s, for: 6s}, {clock-skew: web-1, by: 1ms, at: 5s}';
      expect(Object.keys(sharesOf(faults)).toSorted()).toEqual([
        'pay: calls fail',
        'requests fail at web without any fault',
        'stall',
      ]);
    });
  });

  it('do not blame traffic for the requests that it brings to an outage', () => {
    const arrivals = '{schedule: [{rate: 10/s}, {at: 15s, rate: 40/s, for: 30s}]}';
    const { named, others } = causesOf(chain('{name: stall, pause: a-1, at: 20s, for: 20s}', arrivals));
    expect(named).toEqual(['stall']);
    expect(others).toEqual(['traffic × 4: no effect']);
  });

  it('name a fault and a rush that overload a pool only together', () => {
    const arrivals = '{schedule: [{rate: 10/s}, {at: 40s, rate: 28/s, for: 40s}]}';
    const faults = 'faults: [{name: two down, crash: web-1 and web-2, at: 10s}]';
    expect(causesOf(web(arrivals, faults)).named).toContain('two down, combined with traffic × 2.8');
  });

  it('give a crash its own mechanism, apart from the overload of the cold servers after it', () => {
    const faults = 'faults: [{name: all down, crash: nodes of web, at: 20s, for: 20s}]';
    const { findings } = causesOf(
      web('{poisson: 25/s}', faults, ', startUp: {readiness: 1s, length: 40s, slowdown: 3}'),
    );
    expect(Object.fromEntries(findings.causes.map(({ name, effect }) => [name, effect]))).toMatchObject({
      'all down': 'web: too few usable servers',
      'cold servers of web, combined with all down': 'web: overload',
    });
  });

  it("keep the user's names, whatever words they have", () => {
    const names = ['loss of power', 'loss of cooling', 'work on uplink', 'loss of storage', 'loss of licence'];
    const faults = names.map((name, i) => `{name: ${name}, pause: a-1, at: ${5 + 11 * i}s, for: 4s}`);
    expect(causesOf(chain(faults.join())).named.toSorted()).toEqual(names.toSorted());
  });

  it('give recurring faults their own losses over many runs', () => {
    const faults = `{name: x, pause: a-1, every: {exponential: 15s}, for: 1s}, {name: y, pause: c-1, every: {exponential: 15s}, for: 1s},
      {name: z, clock-skew: b-1, by: 1ms, every: 10s, for: 1s}`;
    const { named, others, findings } = causesOf(chain(faults, '{poisson: 10/s}'), { runs: 4 });
    expect(named.toSorted()).toEqual(['x', 'y']);
    expect(others).toEqual(['z: no effect']);
    const amounts = findings.causes.reduce((sum, { amount }) => sum + amount, 0);
    expect(amounts).toBeCloseTo(findings.availability!.lostRequests);
  });
});

describe('the cost of causes', () => {
  it.each([
    ['a crash', chain('{crash: b-1, at: 10s, for: 5s}'), 'crash of b-1'],
    ['a recurring crash', store('{crash: leader of db, every: 20s, for: 5s}'), 'crash of the leader of db'],
    ['no source', web('{poisson: 60/s}'), 'web is offered 6 cores of work, and can use 4'],
  ])('is nothing with %s alone', (_, text, name) => {
    const { named, experiments } = causesOf(text, { runs: 2 });
    expect(named).toEqual([name]);
    expect(experiments).toMatchObject({ runs: 0 });
  });

  it.each([
    ['a rush', web(RUSH), 'traffic × 8'],
    [
      'a scale-down',
      web(
        '{poisson: 20/s}',
        '',
        ', queue: {limit: 5}, operations: [{at: 30s, scale: 1}], autoscaler: {horizontal: {cpu: 60%}}, scaling: {min: 1, max: 4}',
      ),
      'scaling of web to 1',
    ],
  ])('includes an experiment with %s alone, since an overload can arise by itself', (_, text, name) => {
    const { named, findings } = causesOf(text, { runs: 2 });
    expect(named).toEqual([name]);
    expect(findings.causes[0].goneShare).toBeGreaterThan(0.95);
  });

  it('stays within the budget, and what it does not reach is only during its sources', () => {
    const { experiments, findings, result } = causesOf(web(RUSH, HARMLESS), { budget: 0.005 });
    expect(experiments).toMatchObject({ runs: 1, budget: 25_000, isCutShort: true });
    expect(experiments?.work).toBeLessThanOrEqual(25_000);
    expect(findings.causes).toMatchObject([{ form: 'during', name: 'during traffic × 8' }]);
    const text = renderSummary(result, { color: false, width: 200, isBrief: true });
    expect(text).toMatch(/during traffic × 8 .* not tested/);
    expect(text).toContain('--cause-budget');
  });

  it('words the attribution of an earlier release as during or after', () => {
    const { causes: _, ...earlier } = causesOf(web(RUSH, HARMLESS), { budget: 0 }).result;
    expect(renderSummary(earlier, { color: false, width: 200, isBrief: true })).toMatch(
      /during or after old fan .* not tested/,
    );
  });
});

it('keeps the causes of the downtime beside those of a worse harm', () => {
  const { findings } = causesOf(`duration: 40s
services: {db: {kind: replicated-store, instances: 3, product: redis-sentinel, settings: {down-after-milliseconds: 2000}}}
clients: {probes: {kind: probe, target: db, every: 500ms}}
faults: [{name: cut, isolate: db-1, clients: false, at: 5s, for: 10s}, {name: power, crash: nodes of db, at: 32s, for: 2s}]`);
  expect(findings.causes[0].name).toBe('cut');
  expect(findings.availabilityCauses[0].sources).toEqual([['power']]);
  expect(findings.availabilityCauses.reduce((sum, { amount }) => sum + amount, 0)).toBeCloseTo(
    findings.availability!.downSeconds,
  );
});

it('names the queue as the bottleneck if requests time out in it', () => {
  const { result } = causesOf(web('{poisson: 25/s}', '', ', queue: {timeout: 1ms}'));
  expect(result.summary.system?.services.web.bottleneck).toBe('queue');
});

it('a pause of a shared machine harms the service that was still running', () => {
  const { findings } = causesOf(`duration: 60s
topology: {nodes: 1}
services:
  db: {kind: replicated-store, consensus: raft}
  web: {kind: pool, serviceTime: 1ms, healthChecks: none}
clients:
  writers: {kind: probe, target: db, every: 200ms, timeout: 200ms}
  visitors: {kind: probe, target: web, every: 200ms, timeout: 200ms}
faults: [{name: full, disk-full: n1, at: 10s, for: 30s}, {name: hang, pause: n1, at: 20s, for: 10s}]`);
  expect(findings.causes.find(({ name }) => name === 'hang')?.effect).toMatch(/^web/);
});

it('overlapping faults of a shared machine have their own services and times', () => {
  const { result } = causesOf(`duration: 100s
topology: {nodes: 1}
services:
  db: {kind: replicated-store, consensus: raft}
  web: {kind: pool, serviceTime: 1ms, healthChecks: none}
clients:
  writers: {kind: probe, target: db, every: 200ms, timeout: 200ms}
  visitors: {kind: probe, target: web, every: 200ms, timeout: 200ms}
faults: [{disk-full: n1, at: 20s, for: 30s}, {crash: n1, at: 40s, for: 20s}]`);
  const { causes } = result.causes!;
  const [crash] = causes;
  expect(crash.when!.endSeconds).toBeGreaterThanOrEqual(60);
  expect(causes.find(({ form }) => form === 'either')?.service).toBe('db');
});
