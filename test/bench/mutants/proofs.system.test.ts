/** Each scenario in bench/mutants/proofs/ must fail with its mutant and pass without it. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, describe, expect, it } from 'vitest';
import { bundleMutant } from '../../../bench/mutants/bundle.ts';
import type { Mutant } from '../../../bench/mutants/mutant.ts';
import { MUTANTS, mutantsNamed } from '../../../bench/mutants/mutants.ts';
import { vsr } from '../../../examples/vsr/vsr.ts';
import { multiPaxos } from '../../../src/algorithms/consensus/multi-paxos/multi-paxos.ts';
import { raft } from '../../../src/algorithms/consensus/raft/raft.ts';
import { craq } from '../../../src/algorithms/replication/chain/craq.ts';
import { epaxos } from '../../../src/algorithms/replication/epaxos/epaxos.ts';
import { quorum } from '../../../src/algorithms/replication/quorum/quorum.ts';
import type { Observation } from '../../../src/engine/kernel/observation.ts';
import type { Trace } from '../../../src/engine/kernel/trace.ts';
import { parseScenario, runScenario } from '../../../src/index.ts';
import { tellInstances } from '../../../src/search/hunt/explain/tell-instances.ts';
import { type StoreAlgorithm, withAlgorithm } from '../../../src/search/hunt/hunted-algorithm.ts';
import { explainRun, planOf } from '../../../src/testing/run-cluster.ts';

const PROJECT = join(import.meta.dirname, '../../..');
const folder = mkdtempSync(join(tmpdir(), 'fivenines-proofs-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** By protocol: its module, the name of its export, and the unpatched algorithm. */
const SOURCES: Readonly<Record<string, readonly [string, string, StoreAlgorithm]>> = {
  vsr: ['examples/vsr/vsr.ts', 'vsr', vsr],
  epaxos: ['src/algorithms/replication/epaxos/epaxos.ts', 'epaxos', epaxos],
  craq: ['src/algorithms/replication/chain/craq.ts', 'craq', craq],
  quorum: ['src/algorithms/replication/quorum/quorum.ts', 'quorum', quorum],
  raft: ['src/algorithms/consensus/raft/raft.ts', 'raft', raft],
  'multi-paxos': ['src/algorithms/consensus/multi-paxos/multi-paxos.ts', 'multiPaxos', multiPaxos],
};

async function planted(mutant: Mutant): Promise<StoreAlgorithm> {
  const { id, protocol } = mutant;
  const [module, name] = SOURCES[protocol];
  await bundleMutant([join(PROJECT, module)], join(folder, id), mutant);
  return (await import(pathToFileURL(join(folder, id, `${protocol}.js`)).href))[name];
}

const violated = (protocol: StoreAlgorithm, id: string, options: Parameters<typeof runScenario>[2] = {}): string[] =>
  withAlgorithm(protocol, () => {
    const parsed = parseScenario({
      text: readFileSync(join(PROJECT, `bench/mutants/proofs/${id}.yaml`), 'utf8'),
      name: 'scenario.yaml',
      sha256: '',
    });
    if (!parsed.ok) throw new Error(JSON.stringify(parsed));
    return runScenario(parsed.scenario, 1, options)!.violations.map(({ property }) => property);
  });

/** A proof must show the damage itself, and not only its cause. */
const isDamage = (property: string): boolean => property !== 'durable-promises' && property !== 'instance-ballots';

describe('the wrong designs of Viewstamped Replication', () => {
  it.each(mutantsNamed('VR'))('$id loses a committed write in its scenario', async (mutant) => {
    const { id } = mutant;
    expect(violated(await planted(mutant), id)).toContain('leader-completeness');
    expect(violated(vsr, id)).toEqual([]);
  });

  it('has an annotated trace that names the truncation, and the message that caused it', async () => {
    const plan = planOf(vsr, {
      transport: 'datagram',
      operations: [{ at: 1_000_000, f: 'write', key: 'x', client: 0, via: 0 }],
      adminOperations: [{ at: 1_100_000, type: 'transfer-leadership', nodes: [1] }],
      faults: [
        { kind: 'crash', groups: ['n3'], at: 1_010_000, for: 120_000, parameters: {} },
        { kind: 'trigger', groups: ['n2', 'n1'], at: 1_010_000, for: 200_000, parameters: { with: 'deafen' } },
        {
          kind: 'trigger',
          groups: ['n3'],
          at: 1_010_000,
          parameters: { on: 'send', messages: 'vsr/get-state', peer: true },
        },
      ],
    });
    expect(explainRun(await planted(mutantsNamed('VR')[0]), plan).join('\n')).toMatch(
      /n3 drops entry 1 of term 1 .*, on n2's commit of term 2 to n3, though n1 has committed it/,
    );
  });
});

describe('the blind set', () => {
  it.each(mutantsNamed('unseen'))('$id breaks its property in its scenario', async (mutant) => {
    const { id, protocol, properties } = mutant;
    const found = violated(await planted(mutant), id);
    expect(found.filter((property) => properties.includes(property))).not.toEqual([]);
    expect(violated(SOURCES[protocol][2], id)).toEqual([]);
  });
});

describe('the wrong designs of EPaxos', () => {
  it.each(mutantsNamed('EP'))('$id breaks its property in its scenario', async (mutant) => {
    const { id, properties } = mutant;
    const observations: Observation[] = [];
    const watch = (trace: Trace) => trace.subscribe('instance-step', (step) => observations.push(step));
    const [property] = violated(await planted(mutant), id, { watch }).filter(isDamage);
    expect(properties).toContain(property);
    const violation = { property, seed: 1, atSeconds: 0, detail: '' };
    const lines = tellInstances({ machines: ['n1', 'n2', 'n3'], epoch: 'ballot', observations, violation });
    const misreport = /^n1 .* as accepted in ballot \d+, although it was last seen to accept in ballot 0$/;
    expect(lines.some(({ text }) => misreport.test(text))).toBe(id === 'EP1');
    expect(violated(epaxos, id)).toEqual([]);
  });
});

it.each(['FC', 'LD'].flatMap(mutantsNamed))('$id breaks its property in its scenario', async (mutant) => {
  const { id, protocol, properties } = mutant;
  expect(properties).toContain(violated(await planted(mutant), id).find(isDamage));
  expect(violated(SOURCES[protocol][2], id)).toEqual([]);
});

it.each([
  ...['LD1', 'LD2', 'LD4', 'LD6', 'LD8', 'EP3', 'VR4', 'FC2'].map((id) => [id, 'durable-promises']),
  ...['LD5', 'EP1'].map((id) => [id, 'instance-ballots']),
])('%s is first reported at its cause, by %s', async (id, property) => {
  const mutant = MUTANTS.find((each) => each.id === id) as Mutant;
  expect(violated(await planted(mutant), id)[0]).toBe(property);
});
