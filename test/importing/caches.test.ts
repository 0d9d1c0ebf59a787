import { describe, expect, it } from 'vitest';
import { scenarioOf } from './inputs.ts';

const compose = (stores: string): string => `services:
  web: {image: shop, ports: ["80:80"], depends_on: [memo, ${stores}]}
  memo: {image: memcached}
  db: {image: postgres}
  ledger: {image: etcd}`;

const serviceOf = (stores: string, name: string) =>
  scenarioOf(compose(stores)).services.find((each) => each.name === name);

describe('memcached in a draft', () => {
  it('is a look-aside cache of the store that its caller uses', () => {
    const text = compose('db').replace(/\n.*etcd}/, '');
    const services = Object.fromEntries(scenarioOf(text).services.map((service) => [service.name, service]));
    expect(services.memo).toMatchObject({ cache: { mode: 'look-aside', origin: 'db' } });
    expect(services.web).toMatchObject({
      calls: [
        { target: 'memo', write: false },
        { target: 'memo', write: true },
      ],
    });
  });

  it.each([
    ['redis', undefined],
    ['redis, db', 'db'],
  ])('does not have Redis as its origin if its caller uses %s', (stores, origin) => {
    const { services } = scenarioOf(`${compose(stores)}\n  redis: {image: redis}`);
    const named = Object.fromEntries(services.map((service) => [service.name, service]));
    expect('cache' in named.memo ? named.memo.cache?.origin : undefined).toBe(origin);
    expect(named.web).toHaveProperty('calls', expect.arrayContaining([expect.objectContaining({ target: 'redis' })]));
  });

  it('stays a pool if its origin is unclear', () => {
    expect(serviceOf('db, ledger', 'memo')).not.toHaveProperty('cache');
  });
});
