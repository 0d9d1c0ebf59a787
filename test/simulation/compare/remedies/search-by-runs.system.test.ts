import { expect, it } from 'vitest';
import { causeLine } from '../../../../src/report/findings/messages.ts';
import { remedyDetails } from '../../../../src/report/remedies/messages.ts';
import { causesOf, web } from '../../causes/causes-of.ts';
import { candidatesOf, searched, system } from './search.ts';

const RUSH = web(
  '{schedule: [{rate: 10/s}, {at: 40s, rate: 80/s, for: 15s}]}',
  'seed: 1\nruns: 2\nfaults: [{name: old fan, slow-cpu: web-1, factor: 1.05, at: 20s, for: 60s}]',
);

it('a search for remedies names the causes that a run names, and derives its candidates from them', () => {
  const { result, findings } = causesOf(RUSH, { runs: 2 });
  const comparison = searched(`name: a\n${RUSH}`, 1);
  expect(comparison.remedies.causes).toEqual(result.causes);
  expect(remedyDetails(comparison, comparison.remedies)[0]).toBe(causeLine(findings, result));
  expect(new Set(comparison.remedies.losses.map(({ source }) => source))).toEqual(new Set(['traffic × 8']));
});

it('does not list a pruned combination again when a larger one is pruned down to it', () => {
  const { remedies } = searched(`name: a
duration: 30s
warmup: 1s
runs: 3
services:
  web: {kind: pool, instances: 2, serviceTime: 1ms, calls: [{target: cart, timeout: 500ms}]}
  cart: {kind: pool, instances: 1, serviceTime: 1ms}
clients: {users: {target: web, arrivals: {poisson: 10/s}, timeout: 2s, retry: none}}
maintenance: {patching: {at: 1s, nodes: nodes of cart, takes: 5s}}`);
  expect(remedies.trials.filter(({ verdict }) => verdict === 'remedy').map(({ name }) => name)).toEqual([
    'a second cart server',
  ]);
});

it('tries a rolling release in place of one that restarts its servers', () => {
  const text = system(
    'web: {kind: pool, instances: 2, serviceTime: 1ms, releases: [{at: 5s, batch: 2}]}',
    'target: web, arrivals: {poisson: 5/s}',
  );
  const candidates = candidatesOf(text, ['release'], 'release');
  expect(candidates.get('releases of web that keep its capacity')).toEqual(['services.web.releases.0={at: 5s}']);
  expect(candidates.get('releases of web that restart one server at a time, with a pause')).toEqual([
    'services.web.releases.0.batch=1',
    // A third of the remaining 25 s, less the second that a server needs to start.
    'services.web.releases.0.pause=7.3s',
  ]);
});

it('spreads a service over the racks of its zone', () => {
  const text = system(
    'web: {kind: pool, nodes: [n1, n2], serviceTime: 1ms}',
    'target: web, arrivals: {poisson: 5/s}',
    'topology: {zones: {a: {racks: {r1: {nodes: 2}, r2: {nodes: 2}}}}}\nfaults: [{outage: rack a/r1, at: 5s, for: 5s}]',
  );
  expect(candidatesOf(text, ['too few replicas']).get('web spread over racks')).toEqual([
    'services.web.nodes=[n1, n3]',
  ]);
});

it('tries another signal and target for the autoscaler of a consumer, and no balancer', () => {
  const text = system(
    'jobs: {kind: queue, instances: 1}, worker: {kind: pool, instances: 2, serviceTime: 1ms, consumes: jobs, autoscaler: horizontal, scaling: {max: 4}}',
    'target: jobs, arrivals: {poisson: 5/s}',
  );
  const names = [...candidatesOf(text, ['all slots busy']).keys()];
  expect(names).toContain('autoscaling of worker by its backlog');
  expect(names).toContain('a target of 40% for the autoscaler of worker');
  expect(names.join()).not.toContain('balancer');
});

it('has the causes of the lost writes that it improves', () => {
  const text = system(
    'db: {kind: replicated-store, replication: primary-backup, instances: 2, options: {acknowledge: asynchronous, selfFencing: false}}',
    'target: db, arrivals: {poisson: 10/s}, mix: {write: 100%}, timeout: 2s',
    'runs: 1\nwarmup: 5s\nfaults: [{partition: [db-1, db-2], at: 5s, for: 8s}, {crash: db-1, at: 12s, for: 10s}]',
  );
  const { metric, causes } = searched(text, 8, 3).remedies;
  expect(causes).toMatchObject({ measure: metric, causes: [{ form: 'together' }] });
});
