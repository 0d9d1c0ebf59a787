/** Whole searches: what they improve, which cures they find, and what they refuse to call a remedy. */

import { describe, expect, it } from 'vitest';
import { answerSentence } from '../../../../src/report/comparison/headline.ts';
import { renderComparison } from '../../../../src/report/text/comparison.ts';
import { groupOf } from '../../../../src/simulation/compare/remedies/assemble-remedies.ts';
import { IncidentSearch } from '../../../../src/simulation/compare/remedies/search-by-incidents.ts';
import { followPlan, USUAL_GOAL } from '../../../../src/simulation/shortcuts/incidents/plan-estimates.ts';
import { assembled, searched, subjectOf, system } from './search.ts';

/** `system` with a short warm-up. */
const warmed = (services: string, client: string, rest = ''): string => system(services, client, `warmup: 5s\n${rest}`);

/** The search gets half a million events, which are about 35 runs. */
const BUDGET = 1.5;

const USERS = 'arrivals: {poisson: 20/s}, timeout: 1s, retry: none';

const CURES: readonly (readonly [remedy: string, metric: string, scenario: string])[] = [
  [
    '2 worker servers',
    'queues.jobs.attained',
    warmed(
      'jobs: {kind: queue, instances: 1, objective: 99% within 2s}, worker: {kind: pool, instances: 1, node: {cores: 1}, serviceTime: 45ms, consumes: jobs}',
      `target: jobs, ${USERS}`,
      'faults: [{stop: nodes of worker, at: 2s, for: 4s}]',
    ),
  ],
  [
    'synchronous replication for db',
    'stores.db.lostWrites',
    warmed(
      'db: {kind: replicated-store, replication: primary-backup, instances: 2, options: {acknowledge: asynchronous}}',
      `target: db, mix: {write: 100%}, ${USERS}`,
      'faults: [{partition: [db-1, db-2], at: 5s, for: 3s}, {crash: leader of db, at: 7s, for: 1min}]',
    ),
  ],
  [
    'fencing tokens for cron',
    'violations',
    `name: a
duration: 40s
services:
  db: {kind: replicated-store, consensus: raft, instances: 1}
  cron: {kind: worker-group, instances: 2, store: db, election: client-go, fence: false}
verify: {oneLeader: true}
faults: [{pause: leader of cron, at: 2s, for: 30s}]`,
  ],
  [
    '2 replicas of each block of files',
    'files.files.blocksLost',
    warmed(
      'files: {kind: file-system, instances: 6, blocks: 60, replicas: 1}',
      'target: files, arrivals: {poisson: 1/s}',
      'faults: [{wipe: files-5, at: 5s, for: 1s}]',
    ),
  ],
  [
    'a retry budget of 10 % for calls to web',
    'answeredAtEnd',
    warmed(
      'web: {kind: pool, instances: 2, node: {cores: 1}, serviceTime: 80ms}',
      'target: web, arrivals: {poisson: 14/s}, timeout: 3s, attemptTimeout: 500ms, retry: {attempts: 4, budget: unlimited, limitLast: true}',
      'faults: [{slow-cpu: nodes of web, factor: 10, at: 4s, for: 3s}]',
    ),
  ],
  [
    '4 request slots per web server',
    'availability.requests',
    warmed(
      'web: {kind: pool, instances: 2, serviceTime: 1ms, concurrency: 1, calls: [{target: db, write: true}]}, db: {kind: replicated-store, replication: primary-backup, instances: 2}',
      `target: web, ${USERS}`,
      'faults: [{slow-disk: leader of db, factor: 150, at: 5s, for: 1min}]',
    ),
  ],
  [
    'a longer preStop for the releases of web',
    'availability.requests',
    warmed(
      'web: {kind: pool, instances: 2, spares: 1, serviceTime: 1ms, startUp: {readiness: 4s}, balancers: {discovery: 2s}, releases: [{at: 1s, strategy: {rolling: {surge: 1, unavailable: 0}}, preStop: 0s}]}',
      `target: web, ${USERS}`,
    ),
  ],
  [
    'slow start for the new web servers',
    'availability.requests',
    warmed(
      'web: {kind: pool, instances: 2, spares: 1, node: {cores: 1}, serviceTime: 50ms, startUp: {readiness: 0s, length: 20s, slowdown: 8}, operations: [{at: 2s, scale: 3}]}',
      `target: web, ${USERS}`,
    ),
  ],
  [
    'smaller connection pools for api',
    'availability.requests',
    warmed(
      'web: {kind: pool, instances: 2, serviceTime: 1ms, concurrency: 99, calls: [{target: api, maxConnections: 20}]}, api: {kind: pool, instances: 1, waitTime: 100ms, concurrency: 99, maxConnections: 4}',
      `target: web, ${USERS}`,
    ),
  ],
  [
    '2 times the cores for web, which is scaled down to 1',
    'answeredAtEnd',
    warmed(
      'web: {kind: pool, instances: 3, node: {cores: 1}, serviceTime: 70ms, operations: [{at: 5s, scale: 1}]}',
      `target: web, ${USERS}`,
    ),
  ],
];

describe('the search for remedies', () => {
  it.each(CURES)('finds %s, for %s', (name, metric, text) => {
    const { remedies } = searched(text, BUDGET);
    const found = remedies.trials.map((trial) => `${groupOf(trial)}: ${trial.name}`);
    expect([remedies.metric, found]).toEqual([metric, expect.arrayContaining([`remedy: ${name}`])]);
  });

  it('lists apart what redefines success or assumes faster people, and calls neither the best remedy', () => {
    const comparison = searched(
      warmed(
        'web: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: pay}]}, pay: {kind: external, outages: [{at: 5s, for: 1min}]}',
        `target: web, ${USERS}`,
      ),
      BUDGET,
    );
    expect(comparison.remedies.trials[0]).toMatchObject({ verdict: 'remedy', caveat: 'redefines success' });
    expect(answerSentence(comparison)).toMatch(/^No remedy was found: /);
    const text = renderComparison(comparison, { color: false, width: 80, isBrief: true });
    expect(text).toMatch(/web\.calls\.pay \(required: false, .*degrades responses/s);
    const { trials } = searched(
      warmed(
        'web: {kind: pool, instances: 1, serviceTime: 1ms}',
        `target: web, ${USERS}`,
        'faults: [{crash: web-1, mtbf: 8s, repair: 6s}]',
      ),
      BUDGET,
    ).remedies;
    expect(trials.map(groupOf).join()).toMatch(/^(remedy,|unconfirmed,)+assumes faster people/);
  });

  it('does not call it a remedy to keep a planned change from finishing', () => {
    const verdictWith = (duration: string) =>
      searched(
        warmed(
          'web: {kind: pool, instances: 2, serviceTime: 1ms}',
          'target: web, arrivals: {poisson: 5/s}, timeout: 1s, retry: none',
          'maintenance: {reboot: {nodes: nodes of web, at: 1s, takes: 20s, unavailable: 2}}',
        ).replace('30s', duration),
        BUDGET,
      ).remedies.trials.find(({ name }) => name.startsWith('maintenance reboot'));
    expect(verdictWith('30s')).toMatchObject({ verdict: 'harm', disables: expect.stringContaining('reboot') });
    expect(verdictWith('90s')).toMatchObject({ verdict: 'remedy' });
  });
});

describe('a combination', () => {
  const SERVICES =
    'web: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: api}, {target: ads}]}, api: {kind: pool, instances: 1, serviceTime: 1ms}, ads: {kind: pool, instances: 1, serviceTime: 1ms}';

  it('keeps only the parts that runs show to gain', () => {
    const text = warmed(SERVICES, `target: web, ${USERS}`, 'faults: [{crash: web-1 and api-1, at: 5s, for: 20s}]');
    const [best] = searched(text, 12).remedies.trials;
    expect([best.name, best.untestedParts]).toEqual(['redundancy for web and api (a combination)', undefined]);
    expect(best.yaml).not.toContain('ads');
  });

  it('keeps only the parts that an estimate shows to gain, and is announced without the others', () => {
    const faults = ['web', 'api'].map(
      (name) => `{crash: each node of ${name}, mtbf: {exponential: 20d}, repair: 10min}`,
    );
    const text = warmed(SERVICES, 'kind: probe, target: web, every: 10s, retry: none', `faults: [${faults}]`);
    const subject = subjectOf(text.replace('30s', '90d'));
    const search = new IncidentSearch(subject, 8, undefined);
    const announced: string[] = [];
    followPlan(
      search.plan(
        USUAL_GOAL,
        (hasRemedy) => hasRemedy && announced.push(assembled(search.outcome(), subject).remedies.trials[0].yaml),
      ),
    );
    const [best] = assembled(search.outcome(), subject).remedies.trials;
    expect([best.name, best.untestedParts]).toEqual(['redundancy for web and api (a combination)', undefined]);
    expect(announced[0]).not.toContain('ads');
  });
});
