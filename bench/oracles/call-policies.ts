/**
 * A server that answers after 400 ms is the same thing to a caller, whatever its kind. Arithmetic says how and when each call ends
 * under a policy.
 */
import type { Mapping } from '../combinations/generate/draw.ts';
import { edited, type OracleCheck, type OracleVerdict, simulateFile } from './oracle.ts';
import { ANSWER_MS, CALLERS, SUBJECTS, usersOf } from './subjects.ts';

interface CallEnd {
  readonly ok: boolean;
  readonly ms: number;
}

export interface PolicyRow {
  readonly name: string;
  readonly policy: Mapping;
  /** The ends of the calls, which are 300 ms apart. The list repeats. */
  readonly ends: readonly CallEnd[];
  /** A target may ignore this key, with a warning. */
  readonly optional?: string;
}

/** For the network, the CPU and the disk. It is well below the 100 ms by which a wrong rule would differ. */
const SLACK_MS = 25;
const CALLS = 6;

const succeeds = (ms: number): CallEnd => ({ ok: true, ms });
const fails = (ms: number): CallEnd => ({ ok: false, ms });
const PAUSED = { backoff: '100ms..100ms', jitter: false, budget: 'unlimited' };
/** Attempts of 100 ms, with pauses of 100 ms. */
const short = (retry: Mapping): Mapping => ({ attemptTimeout: '100ms', retry: { ...PAUSED, attempts: 3, ...retry } });

const ROWS: readonly PolicyRow[] = [
  { name: 'just in time', policy: { timeout: '500ms', retry: 'none' }, ends: [succeeds(ANSWER_MS)] },
  {
    name: 'just in time, with retries',
    policy: { timeout: '500ms', retry: { ...PAUSED, attempts: 3 } },
    ends: [succeeds(ANSWER_MS)],
  },
  {
    name: 'a long attempt',
    policy: { timeout: '600ms', attemptTimeout: '500ms', retry: { attempts: 3 } },
    ends: [succeeds(ANSWER_MS)],
  },
  { name: 'too slow', policy: { timeout: '300ms', retry: { attempts: 3 } }, ends: [fails(300)] },
  { name: 'the last attempt has the rest', policy: short({ attempts: 2 }), ends: [succeeds(200 + ANSWER_MS)] },
  { name: 'the only attempt has the rest', policy: short({ attempts: 1 }), ends: [succeeds(ANSWER_MS)] },
  { name: 'the last attempt is limited', policy: short({ limitLast: true }), ends: [fails(500)] },
  { name: 'the only attempt is limited', policy: short({ attempts: 1, limitLast: true }), ends: [fails(100)] },
  { name: 'the backoff doubles', policy: short({ backoff: '100ms..1s' }), ends: [succeeds(200 + 300 + ANSWER_MS)] },
  { name: 'no backoff after a timeout', policy: short({ backoffAfter: 'refusal' }), ends: [succeeds(200 + ANSWER_MS)] },
  { name: 'no budget', policy: short({ budget: { share: '0%', minimum: '0/s' } }), ends: [fails(100)] },
  { name: 'too late for a second retry', policy: short({ within: '300ms' }), ends: [fails(300)] },
  { name: 'timeouts are not retried', policy: short({ on: ['refused'] }), ends: [fails(100)] },
  { name: 'every attempt is too short', policy: { ...short({ attempts: 100 }), timeout: '950ms' }, ends: [fails(900)] },
  { name: 'a backoff beyond the timeout', policy: short({ backoff: '5s..5s' }), ends: [fails(100)] },
  {
    name: 'late answers count',
    policy: short({ lateAnswers: true }),
    ends: [succeeds(ANSWER_MS)],
    optional: 'lateAnswers',
  },
  {
    name: 'one connection',
    policy: { maxConnections: 1, connectionTimeout: '50ms', retry: 'none' },
    ends: [succeeds(ANSWER_MS), fails(50)],
  },
  {
    name: 'one call in flight',
    policy: { circuitBreaker: { maxInFlight: 1 }, retry: 'none' },
    ends: [succeeds(ANSWER_MS), fails(0)],
  },
];

/** The only refusal that is right. Any other shows a broken subject. */
const NO_LIMITS_AT_STORE_CLIENTS = /limits and breakers apply only to the calls of services/;

/** `file` has the policy already. */
function judgePolicy(file: Mapping, { ends, optional }: Pick<PolicyRow, 'ends' | 'optional'>): OracleVerdict {
  const calls: (CallEnd & { readonly invokedAt: number })[] = [];
  const run = simulateFile(file, (trace) =>
    trace.subscribe('operation', ({ client, type, time, invokedAt }) => {
      if (client === 'users' && type !== 'invoke')
        calls.push({ ok: type === 'ok', ms: (time - invokedAt) / 1000, invokedAt });
    }),
  );
  if (typeof run === 'string')
    return { outcome: NO_LIMITS_AT_STORE_CLIENTS.test(run) ? 'refused' : 'wrong', detail: run };
  if (run.warnings.some((warning) => warning.startsWith(`${optional} has no effect`))) return { outcome: 'warned' };
  // Calls that began before the server was slow may still hold a connection, so the list starts with its first outcome.
  const slow = calls.filter(({ invokedAt }) => invokedAt > 0).sort((a, b) => a.invokedAt - b.invokedAt);
  const judged = slow.slice(ends.length > 1 && !slow[0].ok ? 1 : 0).slice(0, CALLS);
  const isRight = ({ ok, ms }: CallEnd, i: number): boolean =>
    ok === ends[i % ends.length].ok && Math.abs(ms - ends[i % ends.length].ms) < SLACK_MS;
  if (judged.length === CALLS && judged.every(isRight)) return { outcome: 'right' };
  const shown = (all: readonly CallEnd[]): string =>
    all.map(({ ok, ms }) => `${ok ? 'ok' : 'failed'} ${ms.toFixed()}`).join(', ');
  return { outcome: 'wrong', detail: `the calls end as ${shown(judged)}, and not as ${shown(ends)}` };
}

export const callPolicyChecks = (rows = ROWS): OracleCheck[] =>
  SUBJECTS.filter(({ slowed }) => slowed !== undefined).flatMap(({ name, file, slowed }) => {
    const reads = {
      duration: '2500ms',
      topology: { zones: ['a'] },
      'clients.users.arrivals': { constant: '200/min' },
      'clients.users.mix': usersOf(file)?.mix && { read: '100%' },
    };
    return rows.flatMap((row) =>
      CALLERS.map((caller) => {
        const policy = Object.fromEntries(
          Object.entries(row.policy).map(([key, value]) => [`${caller.path}.${key}`, value]),
        );
        return {
          name: `${row.name}: ${caller.name} of ${name}`,
          run: () => judgePolicy(edited(caller.wrap(edited(file, reads, slowed)), policy), row),
        };
      }),
    );
  });
