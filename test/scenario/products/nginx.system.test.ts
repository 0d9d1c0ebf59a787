import { describe, expect, it } from 'vitest';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { keysOf, parse, shown, valid } from './expand.ts';

const LB = 'product: nginx, settings: n.conf';
const read = (text: string) => keysOf(LB, { files: { 'n.conf': text } });
const messages = (text: string) => shown(parse(LB, { files: { 'n.conf': text } }));

const CONFIG = `events {}
http {
  include mime.types;
  log_format main '$request { ; # "' "\\"";
  upstream app { least_conn; server a:80 max_fails=3 fail_timeout=1m30s; server b:80 max_fails=3 fail_timeout=1m30s; }
  server {
    location ~ "^/a{2}" { content_by_lua_block { ngx.say("}") -- it's {
    } }
    location / { proxy_pass http://app/\${prefix}x; proxy_read_timeout 500ms; }
    proxy_read_timeout 9;
    proxy_connect_timeout 2; # seconds
  }
  proxy_next_upstream error timeout http_503;
}
`;

describe('nginx', () => {
  it('reads an upstream with the settings of its location and of the blocks around that', () => {
    expect(read(CONFIG)).toMatchObject({
      balancer: 'least-connections',
      healthChecks: 'none',
      connectTimeout: '2s',
      attemptTimeout: '500ms',
      'outlierEjection.nginx.maxFails': '3',
      'outlierEjection.nginx.failTimeout': '90s',
      'outlierEjection.nginx.http503': 'true',
      'retry.on': '[refused, reset, timeout, overload]',
      'retry.attempts': '3',
      'retry.server': 'untried',
    });
    expect(messages(CONFIG)).toBe('');
  });

  it.each([
    ['error timeout http_503', 'off', 'retry.attempts', '1'],
    ['max_fails=3', 'max_fails=0', 'outlierEjection', 'none'],
    ['proxy_pass http://app', 'grpc_pass grpc://app', 'attemptTimeout', '60s'],
    ['least_conn', 'random two least_conn', 'balancer', 'power-of-two'],
  ])('with %j as %j has %s: %s', (before, after, key, value) => {
    expect(read(CONFIG.replaceAll(before, after))[key]).toBe(value);
  });

  it('reports includes, and reads the files that the scenario lists', () => {
    const files = {
      'n.conf': 'http {\n include conf.d/*.conf;\n proxy_read_timeout 3s; }',
      'app.conf': 'upstream app { server a; }',
    };
    const both = 'product: nginx, settings: {file: [n.conf, app.conf]}';
    expect(shown(valid(both, { files }))).toBe('');
    expect(shown(valid('product: nginx, settings: n.conf', { files }))).toContain(
      'n.conf:2:1: include is not modelled',
    );
    expect(keysOf(both, { files }).attemptTimeout).toBe('3s');
  });

  it('does not take the only upstream block for a target that is named by its host', () => {
    const text = CONFIG.replace(
      'proxy_read_timeout 9;',
      'proxy_read_timeout 9; location /w { proxy_pass http://web:3000; }',
    );
    expect(read(text).attemptTimeout).toBe('9s');
    expect(messages(text.replace('web:3000', 'other:3000'))).toMatch(/more than one upstream[\s\S]*one of app, other/);
  });

  it('says that it cannot tell a connection that times out from one that is refused', () => {
    expect(messages(CONFIG.replace('error timeout', 'error'))).toContain('proxy_next_upstream is not modelled');
  });

  it('keeps the password of an address to itself', () => {
    const text =
      'server { location /a { proxy_pass http://u:hunter2@a/; } location /b { proxy_pass http://b/?to=x@y&key=hunter2; } }';
    expect(messages(text)).toMatch(/one of a, b$/);
  });

  it.each([
    [
      'http {\n upstream a {\n server a;\n}',
      '1:1: cannot be read as a configuration of nginx: this block is not closed',
    ],
    ['upstream a {\n server a\n}', '2:1: cannot be read as a configuration of nginx: this directive does not end'],
    ['upstream a {\n server a fail_timeout=soon;\n}', '2:1: the value of fail_timeout cannot be read'],
    ['a {'.repeat(1000), 'nested more than'],
  ])('refuses a malformed file %#', (text, message) => expect(messages(text)).toContain(message));

  it.each([
    ['0', false],
    ['1s', true],
    ['1001ms', false],
    ['1100ms', false],
  ])('with proxy_next_upstream_timeout %s loses the requests whose first try takes 1 s: %s', (within, isLost) => {
    const rest = 'controlPlane: off\nfaults: [{pause: web-1, at: 5s, for: 20s}]';
    const settings = `{proxy_read_timeout: 1s, proxy_next_upstream_timeout: ${within}, max_fails: 0}`;
    const parsed = valid(`product: nginx, settings: ${settings}`, { rest });
    const { attempted, ok } = runScenario(parsed.scenario, 1).availability.counts;
    expect(attempted > ok).toBe(isLost);
    expect(shown(parsed)).toBe('');
  });

  it('leaves a paused server out only if its own timeout ends before the client gives up', () => {
    const lost = (timeout: string): number => {
      const rest = 'controlPlane: off\nfaults: [{pause: web-1, at: 5s, for: 20s}]';
      const { scenario } = valid(`product: nginx, settings: {proxy_read_timeout: ${timeout}}`, { rest });
      const { attempted, ok } = runScenario(scenario, 1).availability.counts;
      return attempted - ok;
    };
    expect(lost('1s')).toBe(0);
    // A third of 30 requests a second, except those of the last two seconds, which are answered in time.
    expect(lost('60s')).toBeGreaterThanOrEqual(180);
  });
});
