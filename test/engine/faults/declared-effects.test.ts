import { describe, expect, it } from 'vitest';
import type { FaultKind } from '../../../src/engine/faults/fault-kind.ts';
import { crash } from '../../../src/engine/faults/kinds/crash.ts';
import { isolate } from '../../../src/engine/faults/kinds/isolate.ts';
import { wipe } from '../../../src/engine/faults/kinds/wipe.ts';
import { withDefaults } from '../../../src/engine/faults/parameter-values.ts';
import { effectsOfFault, faultKinds, registerFault, withFault } from '../../../src/engine/faults/registry.ts';
import { mayLoseDisks } from '../../../src/engine/service-runtime/lost-data.ts';
import { undoLabel } from '../../../src/playground/undo-label.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { faultValues } from '../../../src/search/hunt/fault-values.ts';
import { defaultFaults, faultsWithoutRestarts } from '../../../src/search/hunt/general/general-fault-model.ts';
import { effectOf, hasKnownEffect } from '../../../src/simulation/shortcuts/fault-schedule/fault-effect.ts';
import { checkFault } from '../../../src/testing/conformance/check-fault.ts';
import { demandDeclaredEffects } from '../../../src/testing/conformance/demand-declared-effects.ts';
import { runText } from '../service-runtime/run-text.ts';

const STORE = `duration: 20s
topology: {nodes: 3}
services: {store: {kind: replicated-store, consensus: raft}}
clients: {probes: {kind: probe, target: store, every: 1s, timeout: 1s}}`;
const parsed = parseScenario({ name: 'test.yaml', text: `name: test\n${STORE}`, sha256: '' });
if (!parsed.ok) throw new Error(parsed.problems[0].message);
const { scenario } = parsed;

const builtIn = [...faultKinds.values()];
const parametersOf = (kind: FaultKind) =>
  withDefaults(
    kind.name,
    kind.parameters,
    Object.fromEntries(faultValues(kind, []).map(([name, [value]]) => [name, value])),
  );

describe('built-in faults', () => {
  it('declare their effects, except for the one that injects other faults', () => {
    expect(builtIn.filter(({ effects }) => effects === undefined).map(({ name }) => name)).toEqual(['trigger']);
  });

  // A message attack needs the channel layer, which only the compiler of scenarios adds.
  it.each(builtIn.filter(({ targets, attacksMessages }) => targets !== 'none' && !attacksMessages))(
    '$name does what it declares',
    (kind) => {
      const parameters = parametersOf(kind);
      demandDeclaredEffects(kind, parameters, scenario);
      for (const [name, value] of Object.entries(parameters))
        if (typeof value === 'boolean') demandDeclaredEffects(kind, { ...parameters, [name]: !value }, scenario);
    },
  );
});

describe('a new fault is one declaration and one registration', () => {
  const renamed = (kind: FaultKind): FaultKind => ({ ...kind, name: 'brand-new' });

  function treatmentOf(kind: FaultKind) {
    const parameters = parametersOf(kind);
    const fault = { kind: kind.name, parameters };
    const { down, cuts } = effectOf({ kind, parameters }, [[0]], scenario.topology);
    return {
      down,
      cuts: scenario.topology.nodes.slice(1).map(({ id }) => cuts?.(0, id)),
      isKnown: hasKnownEffect({ kind, parameters }),
      hunted: [defaultFaults(true), defaultFaults(false), faultsWithoutRestarts()].map((names) =>
        names.includes(kind.name),
      ),
      losesDisks: mayLoseDisks({ faults: [fault] }),
      button: undoLabel(effectsOfFault(fault)),
    };
  }

  it.each(builtIn.filter(({ targets }) => targets !== 'none'))(
    'a copy of $name is treated like it by estimates, hunts and the playground',
    (kind) => {
      const copy = renamed(kind);
      expect(withFault(copy, () => treatmentOf(copy))).toEqual(treatmentOf(kind));
    },
  );

  it.each([
    ['crash', 'for: 5s'],
    ['kill', 'for: 5s'],
    ['pause', 'for: 5s'],
    ['isolate', 'for: 5s'],
    ['wipe', 'for: 5s'],
    ['clock-rush', 'by: 3s'],
    ['clock-drift', 'rate: 5%, for: 10s'],
    ['delete-data', 'share: 50%'],
  ])('a copy of %s gives the same run, causes and verdicts', (name, settings) => {
    const outcome = (kind: string) => {
      const { fingerprint, violations, incidents } = runText(
        `${STORE}\nfaults: [{${kind}: nodes of store, name: planted, at: 5s, ${settings}}]`,
      );
      return { fingerprint, violations, incidents: incidents.map(({ cause, downSeconds }) => [cause, downSeconds]) };
    };
    const copy = renamed(faultKinds.get(name)!);
    expect(withFault(copy, () => outcome(copy.name))).toEqual(outcome(name));
  });
});

describe('a wrong declaration', () => {
  it.each([
    [{ effects: ['killed'] }, 'needs an object'],
    [{ effects: () => undefined }, 'needs an object'],
    [{ effects: { process: 'killed' } }, 'there are processes, cpu'],
    [{ effects: { processes: 'ended' } }, 'there are killed, stopped'],
    [{ effects: { disk: 'erased' } }, 'losesData: true'],
    [{ lasting: false }, 'lasting: true'],
  ])('is refused: %j', (change, message) => {
    expect(() => registerFault({ ...crash, name: 'wrong', ...change } as FaultKind)).toThrow(message);
  });

  it.each<[string, FaultKind]>([
    ['processes were killed', { ...crash, effects: {} }],
    ['processes were unaffected', { ...isolate, effects: { processes: 'killed' } }],
    ['disk was erased', { ...wipe, effects: { processes: 'killed' } }],
    ['was cut', { ...isolate, effects: { links: 'isolated-from-servers' } }],
    ['was not cut', { ...crash, effects: { processes: 'killed', links: 'isolated' } }],
  ])('fails the conformance test: %s', (message, kind) => {
    expect(() => checkFault(kind, { numRuns: 1 })).toThrow(message);
  });
});
