import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { scenarioOf } from '../simulation/run-text.ts';
import { draftOf, graphOf, SECRET } from './inputs.ts';

const web = (environment = {}, more = {}) => ({ image: 'web', ports: ['80:80'], environment, ...more });
const written = (input: object) => parse(draftOf(JSON.stringify(input)).text);
const entriesOf = (input: object) =>
  Object.keys(written(input).clients).flatMap((name) => /^users-(.*)/.exec(name)?.[1] ?? []);
const object = (kind: string, name: string, spec: object, apiVersion = 'v1') => ({
  apiVersion,
  kind,
  metadata: { name },
  spec,
});
const deployment = (name: string, env: object[] = [], image = name, pod = {}) =>
  object('Deployment', name, {
    template: { metadata: { labels: { app: name } }, spec: { containers: [{ name, image, env }], ...pod } },
  });
const fromSecret = (name: string) => ({ name, valueFrom: { secretKeyRef: { name: 'a', key: 'b' } } });

describe('hosts outside the input', () => {
  it('do not include the path of a class', () => {
    const input = { services: { web: web({ SESSION_BACKEND: 'shop.sessions.signed.CookieStore' }) } };
    expect([graphOf(input), written(input).leftOut]).toEqual([['web'], undefined]);
  });

  it.each([
    ['UPDATE_CHECK_URL', 'https://a.example.com/latest', 'update-check-external?'],
    ['RATES_URL', 'https://a.example.com/rates.csv.gz', 'rates-external?'],
    ['CHECKOUT_URL', 'https://a.example.com/v1', 'checkout-external'],
  ])('are optional if only a download uses them: %s', (key, value, call) => {
    const keep = [call.replace('?', '')];
    const { text } = draftOf(JSON.stringify({ services: { web: web({ [key]: value }) } }), { keep });
    const [{ target, required = true }] = parse(text).services.web.calls;
    expect(`${target}${required ? '' : '?'}`).toBe(call);
  });

  it.each(['REDIS_URL', 'SERVICEBUS_CONNECTIONSTRING'])('include a store whose %s is in a Secret', (key) => {
    const name = `${key.split('_')[0].toLowerCase()}-external`;
    expect(graphOf([deployment('web', [fromSecret(key)])])).toEqual([name, `web → ${name}`]);
  });

  it.each(['SHOP_SETTINGS_SITEURL', 'APPURL', 'SITE_BASEURL'])("do not include the site's own %s", (key) => {
    expect(graphOf({ services: { web: web({ [key]: 'https://shop.example.com' }) } })).toEqual(['web']);
  });

  it('do not include the word for local storage', () => {
    expect(written({ services: { web: web({ STORAGE_BACKEND: 'fs' }) } }).leftOut).toBeUndefined();
  });

  it.each([
    [`${SECRET}-database-url`, ['database-external', 'web → database-external']],
    ['dbt-token', ['web']],
  ])('include the store after which the whole Secret %s is named, if any', (name, graph) => {
    const containers = [{ name: 'web', image: 'web', envFrom: [{ secretRef: { name } }] }];
    expect(graphOf([deployment('web', [], 'web', { containers })])).toEqual(graph);
  });

  it('do not include a store of the input whose address is in a Secret', () => {
    expect(graphOf([deployment('web', [fromSecret('REDIS_URL')]), deployment('redis')])).toEqual(['redis', 'web']);
  });

  it('do not include a database that external-dns publishes', () => {
    const host = `${SECRET.toLowerCase()}.example.com`;
    const metadata = { name: 'lb', annotations: { 'external-dns.alpha.kubernetes.io/hostname': host } };
    const caller = deployment('web', [{ name: 'DB_HOST', value: host }]);
    const managed = { services: { additional: [{ serviceTemplate: { metadata } }] } };
    const cluster = object('Cluster', 'pg', { managed }, 'postgresql.cnpg.io/v1');
    const set = { ...deployment('pg', [], 'postgres'), kind: 'StatefulSet' };
    const service = { ...object('Service', 'lb', { selector: { app: 'pg' } }), metadata };
    for (const input of [[cluster], [set, service]]) {
      expect(graphOf([caller, ...input])).toEqual(['pg', 'web → pg']);
      expect(draftOf(JSON.stringify([caller, ...input])).text).not.toContain(host);
    }
  });
});

describe('an outside address that may be a link', () => {
  const LINKS = { RECEIPT_PAGE_BASE_URL: 'https://www.example-shop.org', PAY_URL: 'https://pay.example.com' };
  const switchedOn = (text: string): string =>
    text.replace(/^( +)# (?= *(- \{|calls:|[\w-]+-external:|kind:|availability:|latency:))/gm, '$1');

  it.each([
    ['no other call', {}, []],
    ['a call to a store', { DB_HOST: 'sql.example.com' }, ['db-external']],
  ])('is a comment that can be switched on, in a service with %s', (_, more, called) => {
    const { text, warnings } = draftOf(JSON.stringify({ services: { web: web({ ...LINKS, ...more }) } }));
    const targetsIn = (file: string) =>
      scenarioOf(file).services.flatMap((spec) => ('calls' in spec ? spec.calls.map(({ target }) => target) : []));
    expect(targetsIn(text)).toEqual(called);
    expect(targetsIn(switchedOn(text))).toEqual([...called, 'receipt-page-external', 'pay-external']);
    expect(warnings).toContainEqual(expect.stringMatching(/as comments.*: receipt-page-external, pay-external$/));
  });

  it('is a service if another setting names a store at the same host', () => {
    const environment = { ADMIN_URL: 'https://a.example.com', DB_HOST: 'a.example.com' };
    expect(graphOf({ services: { web: web(environment) } })).toContain('web → admin-external');
  });
});

describe('a task that runs once', () => {
  const setup = { image: 'web', environment: { DB_HOST: 'sql.example.com', CACHE_HOST: 'redis' } };
  const redis = { image: 'redis' };

  it('gives its stores to a service that waits for it and names none', () => {
    const depends_on = { configure: { condition: 'service_completed_successfully' } };
    expect(graphOf({ services: { web: web({}, { depends_on }), configure: setup, redis } })).toEqual([
      'db-external',
      'redis',
      'web → db-external redis',
    ]);
  });

  it('leaves a gap if no service takes over its outside store', () => {
    expect(written({ services: { web: web(), setup } }).leftOut).toContainEqual(
      expect.stringMatching(/outside the input.*setup/),
    );
  });
});

it('a draft sets no drain time that nothing uses, and lets workers back off', () => {
  const environment = { DB_HOST: 'sql.example.com', QUEUE_HOST: 'rabbitmq' };
  const { services } = written({
    services: {
      edge: { image: 'caddy', ports: ['80:80'], depends_on: ['web'] },
      web: { image: 'web', environment },
      worker: { image: 'web', environment },
      rabbitmq: { image: 'rabbitmq' },
    },
  });
  expect([services.edge.drain, services.web.drain, services.rabbitmq.retryDelay]).toEqual([undefined, '10s', '1min']);
});

describe('users enter', () => {
  const tunnel = deployment('edge', [], 'cloudflare/cloudflared', { volumes: [{ configMap: { name: 'rules' } }] });

  it('at a tunnel whose rules are in the input', () => {
    const rules =
      'tunnel: a\ningress:\n- hostname: shop.example.com\n  service: http://app:80\n- service: http_status:404';
    const input = [deployment('app'), tunnel, { ...object('ConfigMap', 'rules', {}), data: { rules } }];
    expect([entriesOf(input), graphOf(input), written(input).leftOut]).toEqual([
      ['edge'],
      ['app', 'edge → app'],
      undefined,
    ]);
  });

  it('at a tunnel whose ConfigMap alone states its namespace', () => {
    const data = { rules: 'tunnel: a\ningress:\n- service: http://app' };
    const rules = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'rules', namespace: 'shop' }, data };
    expect(entriesOf([deployment('app'), tunnel, rules])).toEqual(['edge']);
  });

  it('at the application if the rules of its tunnel are not', () => {
    expect(entriesOf([deployment('app'), object('Service', 'app', { selector: { app: 'app' } }), tunnel])).toEqual([
      'app',
    ]);
  });

  it('at both of two published servers that call each other', () => {
    const services = {
      wiki: web({ CHAT_URL: 'http://chat' }),
      chat: web({ WIKI_URL: 'http://wiki' }, { image: 'chat' }),
    };
    expect(entriesOf({ services })).toEqual(['wiki', 'chat']);
  });
});

it.each([
  ['truck-telemetry', true],
  ['support-bot', true],
  ['flight-simulator', true],
  ['otel-telemetry', false],
  ['load-generator', false],
])('takes %s behind a Service for an application: %s', (name, isKept) => {
  const input = [deployment('web'), deployment(name), object('Service', name, { selector: { app: name } })];
  expect(graphOf(input).includes(name)).toBe(isKept);
});
