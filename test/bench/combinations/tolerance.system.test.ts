/** The property of tolerance covers what is registered, and its check can fail. */
import { describe, expect, it } from 'vitest';
import { checkExperiment } from '../../../bench/combinations/check-experiment.ts';
import { experimentNumber } from '../../../bench/combinations/generate/experiments.ts';
import { REPLICATIONS } from '../../../bench/combinations/generate/tolerance/stores.ts';
import { SUBJECTS } from '../../../bench/combinations/generate/tolerance/systems.ts';
import { REMOVALS } from '../../../bench/combinations/generate/tolerance/take-away.ts';
import { consensusProtocols } from '../../../src/algorithms/consensus/registry.ts';
import { replicationSchemes } from '../../../src/algorithms/replication/registry.ts';
import { faultKinds } from '../../../src/engine/faults/registry.ts';
import { serviceKinds } from '../../../src/engine/service-runtime/registry.ts';
import { products } from '../../../src/scenario/products/registry.ts';

describe('the generator of systems without some of their nodes', () => {
  it('has every kind of service but those without nodes or without code of their own', () => {
    expect([...serviceKinds.keys()].filter((kind) => !(kind in SUBJECTS)).sort()).toEqual(['external', 'program']);
  });

  it('has every protocol, scheme and product of stores', () => {
    const stores = [...products.values()].filter(({ kinds }) => kinds.includes('replicated-store'));
    const names = [...consensusProtocols.keys(), ...replicationSchemes.keys(), ...stores.map(({ name }) => name)];
    expect(Object.keys(REPLICATIONS).sort()).toEqual(names.sort());
  });

  it('has every fault that keeps a process down or cuts a link', () => {
    const used = Object.values(REMOVALS).map((removal) => Object.keys(removal('n1'))[0]);
    const removing = [...faultKinds.values()].filter(({ effects }) =>
      /killed|stopped|paused|partitioned/.test(JSON.stringify(effects ?? '')),
    );
    expect(removing.length).toBeGreaterThan(5);
    expect(removing.map(({ name }) => name).filter((name) => !used.includes(name))).toEqual([]);
  });
});

describe('the check of tolerance', () => {
  it.each([
    ['down', 'beyond tolerance', 'serves', 'a system within its tolerance loses nothing'],
    ['backlog grows', 'beyond tolerance', 'serves', 'no queue grows within the tolerance'],
    ['serves', 'within tolerance', 'down', 'a system beyond its tolerance fails'],
    ['serves', 'within tolerance', 'backlog grows', 'a system beyond its tolerance fails'],
  ] as const)(
    'fails if a system whose fate is "%s" (%s) is given the fate "%s"',
    (real, conditions, fate, property) => {
      let number = 1;
      while (experimentNumber(number, conditions).system.fate !== real) number++;
      const experiment = experimentNumber(number, conditions);
      const { findings } = checkExperiment({ ...experiment, system: { ...experiment.system, fate } });
      expect(findings.map((finding) => finding.property)).toContain(property);
    },
  );
});
