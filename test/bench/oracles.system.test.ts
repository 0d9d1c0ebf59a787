/** A short version of `npm run validate -- oracles`. */
import { beforeAll, describe, expect, it } from 'vitest';
import { callPolicyChecks } from '../../bench/oracles/call-policies.ts';
import { EXCEPTIONS } from '../../bench/oracles/exceptions.ts';
import { edited, type OracleCheck, type SimulatedFile, simulateFile } from '../../bench/oracles/oracle.ts';
import { reportChecks } from '../../bench/oracles/report-against-trace.ts';
import { extremeSettings } from '../../bench/oracles/settings.ts';
import { settingChecks } from '../../bench/oracles/settings-act.ts';
import { loadSubjectPlugins, SUBJECTS } from '../../bench/oracles/subjects.ts';
import { serviceKinds } from '../../src/engine/service-runtime/registry.ts';
import { callerLimitFields, retryShape } from '../../src/scenario/format/call-policy-shape.ts';
import { machineShape } from '../../src/scenario/format/topology-shape.ts';
import { sampled } from '../full.ts';

type Schema = { anyOf?: Schema[]; properties?: object };

const BUILT_IN_KINDS = [...serviceKinds.keys()];

/** Listing them edits a file for each of thousands of checks. */
let allSettingChecks: OracleCheck[];

beforeAll(async () => {
  await loadSubjectPlugins();
  allSettingChecks = settingChecks();
});

const wrongOnes = (checks: readonly OracleCheck[]) =>
  checks.map(({ name, run }) => ({ name, ...run() })).filter(({ outcome }) => outcome === 'wrong');

describe('for every kind', () => {
  it('a call policy means the same', () => expect(wrongOnes(sampled(callPolicyChecks(), 5))).toEqual([]));

  it('faults and keys act or get a warning', () => expect(wrongOnes(sampled(allSettingChecks, 31))).toEqual([]));

  it('the report follows from the trace', () => expect(wrongOnes(sampled(reportChecks(), 7))).toEqual([]));
});

it.each([
  'node.disk.fsync: pool',
  'node.disk.capacity: read-through',
  'node.speed: plug-in',
  'node.cores: worker-group',
  'fault overload: plug-in',
  'faults.0.factor (bad-release): plug-in',
  'valueSize: program',
  'keys: external',
  'topology.streamTimeout: membership',
  'policy.retry.lateAnswers: client of pool',
])('%s gets a warning', (wanted) => {
  const check = allSettingChecks.find(({ name }) => name === wanted)!;
  expect(check.run().outcome).toBe('warned');
});

it('the fsync of data servers without metadata gets a warning', () => {
  const { warnings } = simulateFile(
    edited(SUBJECTS.find(({ name }) => name === 'file-system')!.file, {
      'services.other': { kind: 'pool', instances: 3, serviceTime: '1ms' },
      'services.tested.metadata.nodes': 'nodes of other',
      'services.tested.node.disk.fsync': '50ms',
    }),
  ) as SimulatedFile;
  expect(warnings.join()).toContain('fsync has no effect');
});

const STORES = SUBJECTS.filter(({ file }) => JSON.stringify(file).includes('"write":"50%"'));

it.each(STORES)('$name answers the retry of a write that still waits for the disk', ({ file }) => {
  const { result } = simulateFile(
    edited(file, {
      duration: '20s',
      'faults.+': { 'slow-disk': 'nodes of tested', factor: 1, stall: '200ms', at: '0s' },
      'clients.users.arrivals': { constant: '20/min' },
      'clients.users.mix': { write: '100%' },
      'clients.users.timeout': '3s',
      'clients.users.attemptTimeout': '50ms',
      'clients.users.retry': { attempts: 2, backoff: '1ms..1ms' },
    }),
  ) as SimulatedFile;
  expect(result.summary.availability.requests?.mean).toBe(1);
});

describe('the oracles', () => {
  it('have a subject for each kind', () => {
    const kinds = SUBJECTS.map(({ file }) => (file.services as { tested: { kind: string } }).tested.kind);
    expect(kinds).toEqual(expect.arrayContaining(BUILT_IN_KINDS));
  });

  it('have a setting for each key of a machine and of a call policy', () => {
    const keysIn = (schema: Schema): string[] => schema.anyOf?.flatMap(keysIn) ?? Object.keys(schema.properties ?? {});
    const keys = [
      ...keysIn(machineShape.schema(new Map())).map((key) => `node.${key}`),
      ...keysIn(retryShape.schema(new Map())).map((key) => `policy.retry.${key}`),
      ...Object.keys(callerLimitFields).map((key) => `policy.${key}`),
    ];
    expect(keys).toEqual(expect.arrayContaining(['node.cores', 'policy.retry.attempts']));
    expect(keys.filter((key) => !extremeSettings().some(({ name }) => name.startsWith(key)))).toEqual([]);
  });

  it.each(EXCEPTIONS)('need the exception $checks', ({ checks }) => {
    expect(allSettingChecks.some(({ name, run }) => checks.test(name) && run().outcome === 'excepted')).toBe(true);
  });

  it('find a call that ends at another time', () => {
    const [check] = callPolicyChecks([{ name: 'early', policy: {}, ends: [{ ok: true, ms: 300 }] }]);
    expect(check.run().outcome).toBe('wrong');
  });

  it('find a key without an effect', () => {
    const [check] = settingChecks([{ name: 'description', effect: 'changes', edits: { description: 'x' } }]);
    expect(check.run().outcome).toBe('wrong');
  });

  it('find a request that only the report has', () => {
    const [check] = reportChecks(({ operation }) => {
      operation.splice(
        operation.findIndex(({ type, invokedAt }) => type === 'ok' && invokedAt > 0),
        1,
      );
    });
    expect(check.run().outcome).toBe('wrong');
  });
});
