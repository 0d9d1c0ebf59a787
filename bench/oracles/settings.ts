/** Each fault and common key with an extreme value, in a context in which it must matter. */
import { faultKinds } from '../../src/engine/faults/registry.ts';
import type { Mapping } from '../combinations/generate/draw.ts';
import type { Edits } from './oracle.ts';

export interface ExtremeSetting {
  readonly name: string;
  /** `harms` and `helps` are judged by the client's requests, `changes` by the trace, and `is reported` by the summary. */
  readonly effect: 'harms' | 'helps' | 'changes' | 'is reported';
  /** A path that starts with `policy.` is tried at a client and at a call. */
  readonly edits: Edits;
  /** The control run has these edits too. */
  readonly context?: Edits;
}

type Effect = ExtremeSetting['effect'];

const fault = (kind: string, keys?: Mapping): Edits => ({
  'faults.+': { [kind]: 'nodes of tested', at: '0s', ...keys },
});
const links = (key: string, value: string): Edits => ({
  [`topology.links.same-zone.${key}`]: value,
  [`topology.links.cross-zone.${key}`]: value,
});

const SLOW = fault('delay', { by: '100ms' });
const BLIP = fault('kill', { at: '1s', for: '1s' });
const POWER_CUT = fault('crash', { at: '2s', for: '100ms' });
const THIN = links('bandwidth', '1MB/s');
const ONE_ATTEMPT = { ...SLOW, 'policy.retry': 'none' };
const RETRIES = { ...BLIP, 'policy.retry': { attempts: 20 }, 'policy.attemptTimeout': '200ms' };
const SHORT_ATTEMPTS = { ...SLOW, 'policy.retry': { attempts: 3 }, 'policy.attemptTimeout': '50ms' };
const TLS = { 'security.traffic.tested': { protocol: 'tls' } };

/** A fault without an entry must harm with its defaults. */
const FAULTS: Readonly<Record<string, readonly [Effect, keys?: Mapping, context?: Edits]>> = {
  'slow-cpu': ['harms', { factor: 1000 }],
  overload: ['harms', { share: '99.9%' }],
  'slow-disk': ['harms', { factor: 500 }],
  'link-loss': ['harms', { share: '60%' }],
  delay: ['harms', { by: '600ms' }],
  bandwidth: ['harms', { rate: '100B/s' }],
  flap: ['harms', { down: '90%' }],
  'rolling-restart': ['changes', { down: '1s', gap: '1ms' }],
  'bad-release': ['harms', { effect: 'crash-loop', uptime: '1ms', gap: '1ms', restart: '500ms' }],
  tamper: ['harms', { count: 1000 }],
  outage: ['harms', { outage: 'zone a and zone b and zone c' }],
  trigger: ['harms', { on: 'receive', count: 3, lasts: '1h' }],
  heal: ['helps', { heal: 'all', at: '100ms' }, fault('pause')],
  flush: ['changes'],
  reset: ['changes', { at: undefined, every: '20ms' }, SLOW],
  duplicate: ['changes', { share: '90%' }],
  reorder: ['changes', { share: '90%' }],
  'clock-drift': ['changes', { rate: '100000ppm' }],
  'clock-rush': ['changes', { by: '1min' }],
  'clock-skew': ['changes', { by: '1h' }],
  'clock-jump': ['changes', { by: '-1h' }],
  'majorities-ring': ['changes'],
  bridge: ['changes', { bridge: 'tested-2' }],
  forge: ['changes', { what: 'write' }],
  replay: ['changes', { by: '1s' }],
  alter: ['changes'],
  'corrupt-data': ['is reported'],
  'corrupt-backup': ['is reported'],
  'lost-fsync': ['changes', {}, POWER_CUT],
  'bit-rot': ['changes', {}, POWER_CUT],
};

const ofFault = (kind: string): ExtremeSetting => {
  const [effect, keys, context] = FAULTS[kind] ?? ['harms'];
  return { name: `fault ${kind}`, effect, edits: fault(kind, keys), context };
};

const key = (path: string, value: unknown, effect: Effect, context?: Edits, remark?: string): ExtremeSetting => ({
  name: path.replace(/^services\.tested\.|^clients\.users\./, '') + (remark === undefined ? '' : ` (${remark})`),
  effect,
  edits: { [path]: value },
  context,
});

const NODE = 'services.tested.node';

const KEYS: readonly ExtremeSetting[] = [
  key('faults.0.stall', '500ms', 'harms', fault('slow-disk', { factor: 1.001 }), 'slow-disk'),
  key(
    'faults.0.factor',
    1000,
    'harms',
    fault('bad-release', { factor: 1.001, gap: '1ms', restart: '1ms' }),
    'bad-release',
  ),
  key(`${NODE}.speed`, 0.001, 'harms'),
  key(`${NODE}.cores`, 1, 'changes', { [`${NODE}.speed`]: 0.001, ...links('latency', '1ms') }),
  key(`${NODE}.bandwidth`, '100B/s', 'harms'),
  key(`${NODE}.price`, 100, 'is reported'),
  key(`${NODE}.clock.drift`, '100000ppm', 'changes'),
  key(`${NODE}.disk.write`, '300ms', 'harms'),
  key(`${NODE}.disk.fsync`, '300ms', 'harms'),
  key(`${NODE}.disk.bandwidth`, '200B/s', 'harms'),
  key(`${NODE}.disk.capacity`, '10B', 'harms'),
  key(`${NODE}.disk.groupCommit`, false, 'changes', { 'topology.node.disk.fsync': '200ms' }),
  { name: 'links.latency', effect: 'harms', edits: links('latency', '300ms') },
  { name: 'links.loss', effect: 'harms', edits: links('loss', '50%') },
  { name: 'links.bandwidth', effect: 'harms', edits: links('bandwidth', '100B/s') },
  key('topology.streamTimeout', '300ms', 'changes', fault('isolate', { at: undefined, every: '2s', for: '1s' })),
  key('security.traffic.tested.maxConnectionAge', '1s', 'changes', { ...TLS, ...SLOW }),
  key('security.traffic.tested.version', 1.2, 'changes', { ...TLS, ...BLIP }),
  key('security.certificates', { lifetime: '1h', age: '3599s', renewAt: 'none' }, 'harms', {
    ...TLS,
    'security.traffic.tested.maxConnectionAge': '1s',
  }),
  key(
    'compression.tested',
    { codec: 'lz4', minSize: '1B', compress: '1kB/s', decompress: '1kB/s' },
    'harms',
    THIN,
    'cost',
  ),
  key('compression.tested', { codec: 'lz4', minSize: '1B', ratio: 50 }, 'helps', links('bandwidth', '10kB/s'), 'gain'),
  ...['requestSize', 'responseSize', 'entrySize', 'messageSize'].map((size) =>
    key(`services.tested.${size}`, '1MB', 'harms', THIN),
  ),
  key('clients.users.valueSize', '1MB', 'harms', THIN),
  key('clients.users.mix', { read: '100%' }, 'changes', { 'clients.users.mix': { write: '100%' } }),
  key('clients.users.keys', { uniform: 1 }, 'changes'),
  key('clients.users.priorities', { 1: '50%', 5: '50%' }, 'is reported'),
  key('objective', '99% within 1us', 'is reported', { objective: '99% within 1s', 'clients.users.timeout': '1s' }),
  key('services.tested.rateLimit', '1/s', 'harms', { 'policy.retry': 'none' }),
  key('services.tested.maxConnections', 1, 'harms', { ...ONE_ATTEMPT, 'clients.users.arrivals': { poisson: '20/s' } }),
  key('services.tested.circuitBreaker', { maxInFlight: 1 }, 'harms', ONE_ATTEMPT),
  key('policy.timeout', '50ms', 'harms', SLOW),
  key('policy.attemptTimeout', '150ms', 'harms', { ...SLOW, 'policy.retry': { attempts: 3 } }),
  key('policy.attemptTimeout', '50ms', 'changes', ONE_ATTEMPT, 'one attempt'),
  key('policy.connectTimeout', '20ms', 'changes', fault('crash'), 'crash'),
  key('policy.connectTimeout', '20ms', 'changes', fault('link-loss', { share: '90%' }), 'loss'),
  key('policy.connectTimeout', '20ms', 'harms', SLOW, 'delay'),
  key('policy.maxConnections', 1, 'harms', SLOW),
  key('policy.connectionTimeout', '1ms', 'changes', { ...SLOW, 'policy.maxConnections': 1 }),
  key('policy.circuitBreaker', { minimum: 1, failures: '1%', open: '1h' }, 'changes', {
    ...BLIP,
    'policy.timeout': '300ms',
  }),
  key('policy.hedge', { after: '5ms', budget: '100%' }, 'changes', fault('delay', { by: { exponential: '100ms' } })),
  key('policy.persistentConnections', { count: 1 }, 'changes'),
  key('policy.sharedConnection', { timeout: '300ms' }, 'changes', fault('isolate', { for: '1500ms' })),
  key('policy.retry.attempts', 1, 'changes', RETRIES),
  key('policy.retry.backoff', '5s..5s', 'changes', RETRIES),
  key('policy.retry.jitter', false, 'changes', RETRIES),
  key('policy.retry.budget', { share: '0%', minimum: '0/s' }, 'changes', RETRIES),
  key('policy.retry.policy', { 'retry-budget': { share: '0%', minimum: '0/s' } }, 'changes', RETRIES),
  key('policy.retry.on', ['overload'], 'changes', RETRIES),
  key('policy.retry.within', '1ms', 'changes', RETRIES),
  key('policy.retry.server', 'same', 'changes', RETRIES),
  key('policy.retry.backoffAfter', 'refusal', 'changes', SHORT_ATTEMPTS),
  key('policy.retry.limitLast', true, 'harms', SHORT_ATTEMPTS),
  key('policy.retry.lateAnswers', true, 'changes', SHORT_ATTEMPTS),
  key('policy.write', true, 'changes', { 'policy.write': false }),
  key('policy.count', 3, 'changes', SLOW),
];

export const extremeSettings = (): ExtremeSetting[] => [...[...faultKinds.keys()].map(ofFault), ...KEYS];
