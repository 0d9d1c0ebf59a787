/** Every feature joins the generator of whole scenarios. This test names those that have not. */

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Mapping } from '../../../bench/combinations/generate/draw.ts';
import { experiments } from '../../../bench/combinations/generate/experiments.ts';
import { writeScenario } from '../../../bench/combinations/write-scenario.ts';
import { admissionPolicies } from '../../../src/algorithms/admission/registry.ts';
import { hedgePolicies } from '../../../src/algorithms/hedging/registry.ts';
import { queueingDisciplines } from '../../../src/algorithms/queueing/registry.ts';
import { retryPolicies } from '../../../src/algorithms/retry/registry.ts';
import { platforms } from '../../../src/engine/service-runtime/control-plane/platforms.ts';
import { serviceKinds } from '../../../src/engine/service-runtime/registry.ts';
import { repairActions } from '../../../src/engine/service-runtime/repair/actions.ts';
import { ARRIVAL_KINDS } from '../../../src/engine/workload/arrival-kinds.ts';
import { type FileSection, fileKeys } from '../../../src/scenario/json-schema.ts';
import { products } from '../../../src/scenario/products/registry.ts';
import { builtInVocabulary } from '../../../src/scenario/vocabulary.ts';

const sample = fc.sample(experiments(), { seed: 1, numRuns: 600 });
const systems = sample.map(({ system }) => system);

/** Keys that change nothing in a single run, and those that the writer of the file sets itself. */
const NOT_DRAWN = [
  'description',
  // test/scenario/extends.system.test.ts applies these five to generated scenarios.
  'extends',
  'override',
  'remove',
  'assumed',
  'leftOut',
  'expect',
  'compare',
  'lesson',
  'rareEvents',
  'name',
  'runs',
  'seed',
  'topology',
  'services',
];

const valuesOf = (key: string) => systems.flatMap(({ file }) => Object.values(file[key] ?? {}) as Mapping[]);
const entriesOf = (kind: string) =>
  systems.flatMap(({ services }) => services.filter((service) => service.kind === kind).map(({ entry }) => entry));

const SECTIONS: [string, Mapping[]][] = [
  ['file', systems.map(({ file }) => file)],
  ['clients', valuesOf('clients')],
  ['jobs', valuesOf('jobs')],
  ['timing', valuesOf('faults')],
  // A scenario file alone runs no program. test/programs/service.system.test.ts combines programs with other features.
  ...[...serviceKinds.keys()]
    .filter((kind) => kind !== 'program')
    .map((kind): [string, Mapping[]] => [kind, entriesOf(kind)]),
];

describe('the generator of whole scenarios', () => {
  it.each(SECTIONS)('draws every key of the section %s', (section, drawn) => {
    const keys = fileKeys(section as FileSection).map(({ path }) => path.split('.')[0]);
    const missing = keys.filter((key) => !NOT_DRAWN.includes(key) && drawn.every((entry) => entry[key] === undefined));
    expect([...new Set(missing)]).toEqual([]);
  });

  it('draws every algorithm, fault, arrival process, platform, product and repair action', () => {
    const words = new Set(sample.flatMap((experiment) => writeScenario(experiment).text.split(/[^\w-]+/)));
    const policies = [queueingDisciplines, admissionPolicies, retryPolicies, hedgePolicies];
    const registries = [...Object.values(builtInVocabulary), ...policies, platforms, products, repairActions];
    const names = [...registries.flatMap((registry) => [...registry.keys()]), ...ARRIVAL_KINDS.map(({ name }) => name)];
    expect(names.filter((name) => !words.has(name))).toEqual([]);
  });
});

it.each(['earlyReturn', 'overprovisioning', 'within'])('the generator writes the nested key %s', (key) => {
  expect(systems.some(({ services }) => JSON.stringify(services).includes(`"${key}":`))).toBe(true);
});
