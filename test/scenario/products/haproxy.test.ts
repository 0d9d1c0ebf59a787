import { describe, expect, it } from 'vitest';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { keysOf, parse, shown, valid } from './expand.ts';

const LB = 'product: haproxy, settings: h.cfg';
const read = (text: string) => keysOf(LB, { files: { 'h.cfg': text } });
const messages = (text: string) => shown(parse(LB, { files: { 'h.cfg': text } }));

const CONFIG = `# A comment with a ' in it
global
\tmaxconn 4000
defaults
\tmode http
\tretries 9
defaults base
\tmode http
\toption redispatch
\ttimeout connect 500   # milliseconds
\ttimeout server "\${TIMEOUT-1m}"
\tdefault-server check inter 5s
listen stats
\tbind :8404
backend app from base
\tbalance leastconn
\tretry-on conn-failure 503
\toption httpchk GET /a\\ b#c
\tdefault-server fall 2
\tserver a a:80 inter 1500 fastinter 250ms
\tserver b b:80 inter 1500 fastinter 250ms
`;

describe('haproxy', () => {
  it('by default has no checks, and retries a failed connection at the same server after a second', () => {
    expect(keysOf('product: haproxy')).toMatchObject({
      healthChecks: 'none',
      'retry.attempts': '4',
      'retry.on': '[refused]',
      'retry.server': 'same',
      'retry.backoff': '1s..1s',
    });
  });

  it('sends a dead server its full share until the checks take it out', () => {
    const rest = 'controlPlane: off\nfaults: [{kill: web-1, at: 5s, for: 20s}]';
    const { scenario } = valid('product: haproxy, settings: {retries: 0}', { rest });
    const { attempted, ok } = runScenario(scenario, 1).availability.counts;
    expect(attempted - ok).toBeGreaterThanOrEqual(200);
  });

  it('waits before a redispatch only if there is no other server', () => {
    const backoff = (servers: string) =>
      keysOf('product: haproxy, settings: {option redispatch: true}', {
        overrides: [['services.web.instances', servers]],
      })['retry.backoff'];
    expect([backoff('1'), backoff('2')]).toEqual(['1s..1s', '0s..0s']);
  });

  it.each([
    ['as it is', CONFIG],
    ['with CRLF and a byte order mark', `\uFEFF${CONFIG.replaceAll('\n', '\r\n')}`],
  ])('reads a file %s', (_, text) => {
    expect(read(text)).toMatchObject({
      balancer: 'least-connections',
      'balancer.least-connections.ties': 'equal',
      maxConnections: '4000',
      connectTimeout: '500ms',
      attemptTimeout: '60s',
      'retry.attempts': '4',
      'retry.on': '[refused, overload]',
      'retry.server': 'other',
      'healthChecks.every': '1500ms',
      'healthChecks.timeout': '1500ms',
      'healthChecks.everyInTransition': '250ms',
      'healthChecks.unhealthyAfter': '2',
      'healthChecks.connectOnly': 'false',
    });
    expect(messages(text)).toBe('');
  });

  it.each([
    ['\tbalance', '\tno option redispatch\n\tbalance', 'retry.server', 'same'],
    ['\tbalance', '\tmode tcp\n\tbalance', 'retry.on', '[refused]'],
    ['\tbalance', '\ttimeout check 1s\n\tbalance', 'healthChecks.timeout', '1s'],
    ['option redispatch', 'option redispatch 0', 'retry.backoff', '500ms..500ms'],
    ['conn-failure 503', 'none', 'retry.attempts', '1'],
    ['option httpchk', '# option httpchk', 'healthChecks.connectOnly', 'true'],
    ['default-server check', 'default-server', 'healthChecks', 'none'],
    ['listen stats', 'frontend in\n maxconn 50\n use_backend app if { path /a }\nlisten stats', 'maxConnections', '50'],
    ['listen stats', 'frontend in\n maxconn 50\n default_backend other\nlisten stats', 'maxConnections', '4000'],
    ['\tdefault-server fall', '\toption tcp-check\n\tdefault-server fall', 'healthChecks.connectOnly', 'true'],
    ['from base', '', 'connectTimeout', '500ms'],
  ])('with %j as %j has %s: %s', (before, after, key, value) => {
    expect(read(CONFIG.replace(before, after))[key]).toBe(value);
  });

  it('accepts leastconn in front of an edge, whose balancer takes no options', () => {
    const overrides = [['services.web.edge', '10s']] as const;
    expect(keysOf('product: haproxy, settings: {balance: leastconn}', { overrides }).balancer).toBe(
      'least-connections',
    );
  });

  it('takes a check with its arguments from a mapping, and drops them', () => {
    const parsed = valid('product: haproxy, settings: {option httpchk: GET /health?token=hunter2}');
    expect(parsed.products![0].keys).toContainEqual(
      expect.objectContaining({ key: 'healthChecks.connectOnly', value: 'false' }),
    );
    expect(JSON.stringify(parsed)).not.toContain('hunter2');
  });

  it('warns that a release tells the proxy, although its file has a fixed list of servers', () => {
    const warnings = (web: string) =>
      shown(valid(LB, { files: { 'h.cfg': CONFIG }, web: `releases: [{at: 5s, batch: 1}], ${web}` }));
    expect(warnings('')).toContain('a fixed list of servers is not modelled');
    expect(warnings('balancers: {discovery: 1h}')).toBe('');
  });

  it('gives timeout queue to the target if its servers have a maxconn, without which HAProxy queues nothing', () => {
    const text = (server: string): string => `backend app\n timeout queue 300\n server a a:80 ${server}\n`;
    const parsed = valid(LB, { files: { 'h.cfg': text('maxconn 10') }, web: 'queue: {limit: 5}' });
    expect(parsed.scenario.services[1]).toMatchObject({ queue: { limit: 5, timeout: { value: 300_000 } } });
    expect(read(text(''))).not.toHaveProperty(['queue.timeout']);
    expect(shown(valid(LB, { files: { 'h.cfg': text('maxconn 10') }, web: 'queue: 5' }))).toContain('timeout queue');
  });

  it('lists what is not modelled, each at its line', () => {
    const listed = messages(`${CONFIG}\tserver c c:80 weight 5 maxconn 10\n\tserver d d:80 backup\n`);
    for (const line of ['22:1: weight', '22:1: server maxconn', '22:1: differing servers', '23:1: backup'])
      expect(listed).toContain(`h.cfg:${line} is not modelled`);
  });

  it.each([
    ['server a a:80\n', 'h.cfg:1:1: cannot be read as a configuration of haproxy: expected a section'],
    ['backend a\n log "open\n', 'h.cfg:2:1: cannot be read as a configuration of haproxy: a quote is not closed'],
    ['backend a\n server a a:80 check inter\n', 'h.cfg:2:1: the value of inter cannot be read'],
    ['backend a\n mode htpp\n', 'h.cfg:2:1: the value of mode cannot be read'],
    [
      'backend a\n \u001b[1mretries\u001b[0m 0\n',
      'h.cfg:2:1: cannot be read as a configuration of haproxy: remove the colour',
    ],
    ['backend a\n balance fastest\n', 'h.cfg:2:1: the value of balance cannot be read'],
  ])('refuses %j', (text, message) => expect(messages(text)).toContain(message));
});
