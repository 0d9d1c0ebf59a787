/** A file that extends a draft of any release still works after a new import. Each release's importer wrote its file in `released-drafts/`. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { treeOf } from '../../src/importing/draft/assumed-paths.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { printTree } from '../../src/scenario/print/print-text.ts';
import { childrenOf } from '../../src/scenario/yaml/paths.ts';
import type { TreeNode } from '../../src/scenario/yaml/tree.ts';
import { draftOf } from './inputs.ts';

const read = (name: string): string => readFileSync(new URL(`released-drafts/${name}.yaml`, import.meta.url), 'utf8');
const DRAFT = draftOf(read('manifests')).text;

function extend(own: string, files: Readonly<Record<string, string>> = { 'draft.yaml': DRAFT }) {
  const text = `extends: draft.yaml\n${own}`;
  const readFile = (name: string) => ({ ok: true, text: files[name], sha256: '' }) as const;
  const parsed = parseScenario({ name: 'own.yaml', text, sha256: '', readFile });
  return {
    scenario: parsed.ok ? parsed.scenario : undefined,
    problems: parsed.ok ? [] : parsed.problems.map(({ message }) => message),
    warnings: parsed.warnings.filter(({ file }) => file === 'own.yaml').map(({ message }) => message),
  };
}

/** Every part of a draft with its path, down to the keys of a service. */
function partsOf(node: TreeNode, path: readonly string[] = []): [string, TreeNode][] {
  return childrenOf(node).flatMap(([segment, child]): [string, TreeNode][] => [
    [[...path, segment].join('.'), child],
    ...(path.length < 2 ? partsOf(child, [...path, segment]) : []),
  ]);
}

describe.each(['0.2.0', '0.3.0', '0.4.0', '0.5.0'])('a draft of %s', (release) => {
  const parts = partsOf(treeOf(read(release))!).filter(([path]) => !path.startsWith('assumed'));

  it('is still valid', () => {
    expect(extend('', { 'draft.yaml': read(release) }).problems).toEqual([]);
  });

  it('has no part that cannot be overridden after a new import', () => {
    const broken = parts.flatMap(([path, node]) =>
      extend(`override:\n  ${path}: ${printTree(node)}`).problems.map((problem) => `${path}: ${problem}`),
    );
    expect(broken).toEqual([]);
  });

  it('has no change or expectation that cannot be removed after a new import', () => {
    const paths = ['compare', ...parts.map(([path]) => path).filter((path) => /^(compare|expect)\b/.test(path))];
    const { problems, warnings } = extend(`remove: [${paths.join(', ')}]`);
    expect([problems, warnings.length]).toEqual([[], paths.length]);
  });
});

describe('a file that extends a new draft', () => {
  const SIX = 'compare.changes.six shops: {services.shop.instances: 6}';

  it('compares its own changes by its own metrics', () => {
    const { scenario, warnings } = extend(`override: {compare.metrics: [availability.requests], ${SIX}}`);
    expect(warnings).toEqual([]);
    expect(scenario?.compare).toMatchObject({
      metrics: ['availability.requests'],
      changes: [{ name: 'six shops', settings: [['services.shop.instances', '6']] }],
    });
  });

  it('may add one change and remove another, also through a file between them', () => {
    const files = { 'draft.yaml': `extends: imported.yaml\noverride: {${SIX}}`, 'imported.yaml': DRAFT };
    const { scenario } = extend('remove: [compare.changes.health checks of cart]', files);
    expect(scenario?.compare?.changes?.map(({ name }) => name)).toEqual(['six shops']);
  });

  it.each(['compare.metrics: [availability.requests]', 'compare.changes.*.runs: 2'])(
    'is warned that %s alone has no effect',
    (line) => {
      const { scenario, warnings } = extend(`override:\n  ${line}`);
      expect([scenario?.duration, scenario?.compare]).toEqual([expect.any(Number), undefined]);
      expect(warnings).toEqual([expect.stringContaining('has no effect')]);
    },
  );

  it('still gets an error for any other missing path', () => {
    expect(extend('override: {compair.changes.x: {runs: 1}}').problems).toEqual([
      'compair does not exist in draft.yaml',
    ]);
    expect(extend('override: {compare.chnages.x: {runs: 1}}').problems).not.toEqual([]);
  });
});
