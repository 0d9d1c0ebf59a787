import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { experiments } from '../../bench/combinations/generate/experiments.ts';
import { writeScenario } from '../../bench/combinations/write-scenario.ts';
import { joinSource, parseScenario } from '../../src/scenario/parse-scenario.ts';

const BASE = `name: base
duration: 1min
services:
  web: {kind: pool, instances: 2, serviceTime: 1ms, calls: [{target: db}, {target: db, share: 10%, write: true}]}
  db: {kind: replicated-store, instances: 3, consensus: raft}
clients: {users: {target: web, arrivals: {poisson: 1/s}}}
faults:
  - {name: hang, pause: web-1, at: 5s, for: 1s}
  - {name: crash, crash: each node, mtbf: {exponential: 1h}, repair: 1min}
assumed: [faults.crash.mtbf, faults.crash.repair, faults.hang, services.web.concurrency]
`;

const sourceOf = (text: string, others: Record<string, string> = {}) => {
  const files = new Map(Object.entries({ 'base.yaml': BASE, ...others }));
  const readFile = (path: string) =>
    files.has(path) ? { ok: true as const, text: files.get(path)! } : { ok: false as const, message: 'no such file' };
  return { name: 'own.yaml', text, sha256: '', readFile };
};

function compiled(text: string, others = {}, options = {}) {
  const parsed = parseScenario(sourceOf(text, others), options);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return parsed;
}

const OWN = `extends: base.yaml
name: 'mine: #1'
override:
  faults.crash.mtbf: {exponential: 2h}
  services.web.calls.db/write.share: 30%
  services.web.calls.+: {target: mail}
  services.web.concurrency: 7
remove: [faults.hang]
services: {mail: {kind: external}}
faults: [{name: own, crash: web-2, at: 9s, for: 1s}]
`;

describe('a file that extends another', () => {
  it('overrides, removes and adds, and its corrections are no longer assumed', () => {
    const { name, services, faults, assumed } = compiled(OWN).scenario;
    expect(name).toBe('mine: #1');
    expect(services[0]).toMatchObject({ calls: [{ share: 1 }, { share: 0.3 }, { target: 'mail' }] });
    expect(faults).toMatchObject([{ name: 'crash', schedule: { mtbf: { mean: 7200e6 } } }, { name: 'own' }]);
    expect(assumed).toEqual(['faults.crash.repair']);
  });

  it('is joined to one text that gives the same scenario without the other files', () => {
    const source = sourceOf('extends: ./middle.yaml\nseed: 5', { 'middle.yaml': OWN });
    expect(parseScenario({ name: 'joined', text: joinSource(source)!.text, sha256: '' })).toEqual(
      parseScenario(source),
    );
  });

  it.each([
    ['override: {services.api.instances: 3}', 'services.api does not exist in base.yaml'],
    ['override: {services.api: {kind: external}}', 'services.api does not exist'],
    ['override: {services.web.calls.cache.share: 5%}', 'services.web.calls.cache does not exist'],
    ['override: {services.web.healthChecks.every: 5s}', 'services.web.healthChecks does not exist'],
    ['override: {services.web.instances: many}', 'many'],
    ['override: [a]', 'wrong form'],
    ['remove: [faults.zone]', 'faults.zone does not exist'],
    ['services: {api: {instances: 3}}', 'services.api does not exist'],
    ['services: {web: {instances: 3}}', 'services.web exists in base.yaml already'],
    ['faults: [{name: hang, pause: web-2, at: 1s}]', 'faults.hang exists'],
  ])('reports %s with its line', (line, message) => {
    expect(parseScenario(sourceOf(`extends: base.yaml\n${line}`))).toMatchObject({
      problems: [{ file: 'own.yaml', line: 2, message: expect.stringContaining(message) }],
    });
  });

  it.each([
    ['extends: a.yaml', 'own.yaml → a.yaml → own.yaml'],
    ['extends: none.yaml', 'no such file'],
    ['extends: ../base.yaml', 'same folder'],
    ['extends: compose.yaml', 'not a scenario'],
    [`${BASE}override: {seed: 1}`, 'only in a file that has extends'],
  ])('refuses a wrong base (%#)', (text, message) => {
    const others = { 'a.yaml': 'extends: own.yaml', 'compose.yaml': 'services: {a: {image: secret}}' };
    expect(parseScenario(sourceOf(text, others))).toMatchObject({
      problems: [{ message: expect.stringContaining(message) }],
    });
  });

  it('warns of an index where a name would last', () => {
    expect(compiled('extends: base.yaml\noverride: {faults.1.repair: 2s}').warnings).toMatchObject([
      { suggestion: 'crash' },
    ]);
  });
});

it('--set ends an assumption, and a mark of something unknown gets a warning', () => {
  const text = BASE.replace('faults.hang,', 'faults.hnag,');
  const { scenario, warnings } = compiled(text, {}, { overrides: [['faults.crash.repair', '2s']] });
  expect(scenario.assumed).toEqual(['faults.crash.mtbf', 'services.web.concurrency']);
  expect(warnings).toMatchObject([{ message: expect.stringContaining('faults has no hnag') }]);
});

it('changes nothing else in a generated scenario that is extended and joined', () => {
  const own =
    'extends: base.yaml\noverride: {seed: 77}\nremove: [name]\nname: own\nassumed: [services]\nleftOut: [DNS]';
  const sources = fc.sample(experiments(), { seed: 2, numRuns: 40 }).map((each) => writeScenario(each));
  const valid = sources.filter((source) => parseScenario(source).ok);
  expect(valid.length).toBeGreaterThan(25);
  for (const source of valid) {
    const { text } = joinSource(sourceOf(own, { 'base.yaml': source.text }))!;
    const changes = { name: 'own', seed: 77, assumed: ['services'], leftOut: ['DNS'] };
    const [base, joined] = [parseScenario(source), parseScenario({ ...source, text })];
    expect(joined.ok && joined.scenario).toEqual(base.ok && { ...base.scenario, ...changes });
  }
});
