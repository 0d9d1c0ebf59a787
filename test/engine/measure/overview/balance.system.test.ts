import { describe, expect, it } from 'vitest';
import { breadth } from '../../../full.ts';
import { balanceOf, pool } from './run-text.ts';

describe('the balance of a pool', () => {
  it('does not take the noisiest part of a steady excess for a period', () => {
    // The slow server has 1.21 times the mean use throughout, which is just below the limit.
    const text = pool(
      'instances: 6, serviceTime: 10ms, balancer: random',
      200,
      'faults: [{slow-cpu: web-3, factor: 1.27, at: 0s}]',
    );
    for (let seed = 1; seed <= breadth({ ci: 3, full: 20 }); seed++)
      expect(balanceOf(text, seed).uneven?.isThroughout, `seed ${seed}`).not.toBe(false);
  });

  it.each([
    ['round-robin', '{exponential: 50ms}', 60],
    ['random', '{exponential: 50ms}', 80],
    ['power-of-two', '50ms', 0.5],
  ])('calls no equal servers uneven: %s with %s at %d/s', (balancer, serviceTime, rate) => {
    for (let seed = 1; seed <= breadth({ ci: 3, full: 40 }); seed++) {
      const text = pool(`instances: 6, serviceTime: ${serviceTime}, balancer: ${balancer}`, rate);
      expect(balanceOf(text, seed).verdict, `seed ${seed}`).not.toBe('uneven');
    }
  });

  it('finds no lasting imbalance under heavy tails, where one request can block a server for a while', () => {
    for (let seed = 1; seed <= breadth({ ci: 4, full: 40 }); seed++) {
      const text = pool('instances: 6, serviceTime: {lognormal: {median: 20ms, p99: 1s}}, balancer: random', 20);
      expect(balanceOf(text, seed).uneven?.isThroughout, `seed ${seed}`).not.toBe(true);
    }
  });
});

describe('the balance of other kinds', () => {
  it.each([
    ['kind: replicated-store, consensus: raft, shards: 6', '{crash: db-2 and db-3, at: 5s}, {kill: db-5, at: 40s}'],
    ['kind: sharded-store, ranges: 6, replicas: 5', '{isolate: db-2 and db-3, at: 5s}'],
  ])('counts each shard once, with or without a leader (%s)', (service, faults) => {
    const text = `duration: 60s
services: {db: {${service}, instances: 5}}
clients: {users: {target: db, arrivals: {poisson: 50/s}, keys: {uniform: 1000}, timeout: 1s}}
faults: [${faults}]`;
    expect(balanceOf(text, 1, 'db').uneven?.leaders?.all).toBeCloseTo(6, 0);
  });
});
