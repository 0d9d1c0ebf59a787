import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { inOtherSpelling } from '../../bench/combinations/properties/spelling.ts';
import { ownTree } from '../../src/scenario/joined-tree.ts';
import { respellScenario } from '../../src/scenario/spelling/respell.ts';
import { fivenines, folderWith, PROJECT } from '../cli/fivenines.ts';
import { sampled } from '../full.ts';
import { parseFlat, scenarioSource } from './read-scenario.ts';

const VALID = ['scenarios', 'test/scenario/good'].flatMap((folder) =>
  readdirSync(join(PROJECT, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.yaml'))
    .map((name) => join(folder, name)),
);

it('no valid file is respelt', () => {
  const changed = VALID.filter((file) => {
    const tree = ownTree(scenarioSource(join(PROJECT, file)));
    return respellScenario(tree) !== tree;
  });
  expect(changed).toEqual([]);
});

it.each(sampled(VALID, 40))('%s means the same in another spelling', (file) => {
  const source = scenarioSource(join(PROJECT, file));
  const text = inOtherSpelling(source.text, () => false);
  const [clean, other] = [source, { ...source, text }].map((each) => parseFlat(each, { force: true }));
  expect(other.problems.map(({ message }) => message)).toEqual(clean.problems.map(({ message }) => message));
  expect(other.scenario).toEqual(clean.scenario);
});

it('run and the search for remedies say the same of both spellings', () => {
  const clean = `name: x
duration: 20s
warmup: 10s
runs: 2
topology: {nodes: 3}
services: {db: {kind: replicated-store, consensus: multi-paxos, options: {electionTimeout: 3s..6s}}}
clients: {probes: {kind: probe, target: db, every: 500ms}}
faults: [{crash: leader of db, at: 2s, for: 15s}]
`;
  const [one, other] = [clean, inOtherSpelling(clean, () => false)].map((text) => {
    const cwd = folderWith({ 'x.yaml': text });
    const outputs = ['run x.yaml', 'compare x.yaml --budget 3'].map(
      (command) => fivenines(command.split(' '), { cwd, causes: true }).stdout,
    );
    return { outputs, summary: JSON.parse(readFileSync(join(cwd, 'reports/x/result.json'), 'utf8')).summary };
  });
  expect(one.outputs[1]).toContain('electionTimeout');
  expect(other).toEqual(one);
});
