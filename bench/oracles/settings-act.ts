/** Each fault and common key acts on each kind of service, or the file is refused, or the user gets a warning that is true. */
import { createHash } from 'node:crypto';
import { getOrCreate } from '../../src/core/get-or-create.ts';
import type { Trace } from '../../src/engine/kernel/trace.ts';
import type { Mapping } from '../combinations/generate/draw.ts';
import { EXCEPTIONS } from './exceptions.ts';
import { type Edits, edited, type OracleCheck, type OracleVerdict, simulateFile } from './oracle.ts';
import { type ExtremeSetting, extremeSettings } from './settings.ts';
import { CALLERS, SUBJECTS, usersOf } from './subjects.ts';

interface Behaviour {
  /** A hash of the messages, operations and tasks. A fault that is only listed does not change it. */
  readonly trace: string;
  readonly summary: string;
  /** Both are NaN without a client. */
  readonly successShare: number;
  readonly meanMs: number;
  readonly warnings: readonly string[];
}

/** An extreme value costs at least this share of the requests, or makes them so many times as slow. */
const HARM = { share: 0.02, factor: 1.3 };

function behaviourOf(file: Mapping): Behaviour | string {
  const hash = createHash('sha1');
  const calls = { all: 0, ok: 0, micros: 0 };
  const watch = (trace: Trace): void => {
    trace.subscribe('message', ({ time, type, from, to, bytes, message }) =>
      hash.update(`${time} ${type} ${from} ${to} ${bytes} ${type === 'deliver' ? JSON.stringify(message) : ''},`),
    );
    trace.subscribe('task', (task) => hash.update(JSON.stringify(task)));
    trace.subscribe('operation', ({ time, client, type, invokedAt, value }) => {
      hash.update(`${time} ${type} ${value},`);
      if (client !== 'users' || type === 'invoke' || invokedAt < 0) return;
      calls.all++;
      if (type !== 'ok') return;
      calls.ok++;
      calls.micros += time - invokedAt;
    });
  };
  const run = simulateFile(file, watch);
  if (typeof run === 'string') return run;
  return {
    trace: hash.digest('hex'),
    summary: JSON.stringify({ ...run.result.summary, causes: undefined, finalState: undefined }),
    successShare: calls.ok / calls.all,
    meanMs: calls.micros / calls.ok / 1000,
    warnings: run.warnings,
  };
}

const isWorse = (after: Behaviour, before: Behaviour): boolean =>
  after.successShare < before.successShare - HARM.share || after.meanMs > HARM.factor * before.meanMs;

function hasEffect(effect: ExtremeSetting['effect'], before: Behaviour, after: Behaviour): boolean {
  if (effect === 'is reported') return before.summary !== after.summary;
  if (effect === 'changes' || Number.isNaN(before.successShare)) return before.trace !== after.trace;
  return effect === 'harms' ? isWorse(after, before) : isWorse(before, after);
}

const controls = new Map<string, Behaviour | string>();

function judge({ name, effect }: ExtremeSetting, control: Mapping, edits: Edits): OracleVerdict {
  const before = getOrCreate(controls, JSON.stringify(control), () => behaviourOf(control));
  if (typeof before === 'string') return { outcome: 'refused', detail: before };
  const after = behaviourOf(edited(control, edits));
  if (typeof after === 'string') return { outcome: 'refused', detail: after };
  const words = name.split(/[ .()]+/).filter((word) => !['', '0', 'fault', 'tested'].includes(word));
  const named = after.warnings.filter((warning) => words.some((word) => warning.includes(word)));
  const detail = [before, after]
    .map((each) => `${(100 * each.successShare).toFixed()} % in ${each.meanMs.toFixed(1)} ms`)
    .join(', then ');
  if (!hasEffect(effect, before, after))
    return named.length > 0 ? { outcome: 'warned', detail: named[0] } : { outcome: 'wrong', detail };
  const denial = named.find((warning) => /no effect|nothing/.test(warning) && !before.warnings.includes(warning));
  // A fault that touches nothing may still shift the random numbers, so only a harm refutes the warning.
  if (denial === undefined || !isWorse(after, before)) return { outcome: denial === undefined ? 'right' : 'warned' };
  return { outcome: 'wrong', detail: `${detail}, although ${denial}` };
}

/** No fault can target an external service, so its own keys stand in for the faults of a context. */
function forExternal({ 'faults.+': fault, ...rest }: Edits): Edits {
  const { delay, kill, at, for: length } = (fault ?? {}) as Mapping;
  if (delay !== undefined) return { ...rest, 'services.tested.latency': { uniform: '150ms..250ms' } };
  if (kill !== undefined) return { ...rest, 'services.tested.outages': [{ at, for: length }] };
  return fault === undefined ? rest : { ...rest, 'faults.+': fault };
}

const placed = (edits: Edits, path: string): Edits =>
  Object.fromEntries(Object.entries(edits).map(([key, value]) => [key.replace(/^policy/, path), value]));

function withExceptions(name: string, verdict: OracleVerdict): OracleVerdict {
  const exception = verdict.outcome === 'wrong' ? EXCEPTIONS.find(({ checks }) => checks.test(name)) : undefined;
  return exception === undefined ? verdict : { outcome: 'excepted', detail: exception.reason };
}

export const settingChecks = (settings = extremeSettings()): OracleCheck[] =>
  settings.flatMap((setting) => {
    const { edits, context = {} } = setting;
    const paths = Object.keys({ ...edits, ...context });
    const isPolicy = paths.some((path) => path.startsWith('policy.'));
    const needsClient = isPolicy || paths.some((path) => path.startsWith('clients.'));
    return SUBJECTS.filter(({ file }) => !needsClient || usersOf(file) !== undefined).flatMap((subject) =>
      (isPolicy ? CALLERS : CALLERS.slice(0, 1)).map(({ name: caller, path, wrap }) => {
        const name = `${setting.name}: ${isPolicy ? `${caller} of ` : ''}${subject.name}`;
        const control = edited(
          wrap(subject.file),
          placed(subject.name === 'external' ? forExternal(context) : context, path),
        );
        return { name, run: () => withExceptions(name, judge(setting, control, placed(edits, path))) };
      }),
    );
  });
