import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { bundleMutant } from '../../../../bench/mutants/bundle.ts';
import { MUTANTS } from '../../../../bench/mutants/mutants.ts';
import type { Shrunk } from '../../../../src/search/hunt/shrink/shrink-plan.ts';

const folder = mkdtempSync(join(tmpdir(), 'fivenines-shrink-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Runs to the first finding are a matter of the generator; these are found within some dozens. */
const RUNS = 400;

// `cli/hunt.system.test.ts` does the same with bug E6, through the command line.
describe('a Raft with bug Q1', () => {
  const id = 'Q1';
  const mutant = MUTANTS.find((candidate) => candidate.id === id)!;
  let world: typeof import('./hunted-world.ts');
  beforeAll(async () => {
    await bundleMutant([join(import.meta.dirname, 'hunted-world.ts')], join(folder, id), mutant);
    world = await import(pathToFileURL(join(folder, id, 'hunted-world.js')).href);
  });

  it('is shrunk to at most twice the pattern of the mutation benchmark, and its file replays it', async () => {
    const most = 2 * mutant.decisions;
    const sizeOf = ({ plan }: Shrunk): number =>
      plan.faults.length + plan.adminOperations.length + plan.operations.length;
    let found = world.find(mutant.properties, RUNS);
    expect(found).toBeDefined();
    let shrunk = world.shrink(found!);
    if (sizeOf(shrunk) > most) {
      // A hunt goes on, and shows the smallest of what breaks a property.
      found = world.find([found!.property], RUNS, found!.seed);
      shrunk = world.shrink(found!);
    }
    const { plan, complete } = shrunk;
    expect(complete).toBe(true);
    expect(sizeOf(shrunk)).toBeLessThanOrEqual(most);
    const { yaml, text, html } = await world.render(plan);
    expect(world.replay(yaml)[0]).toMatchObject({ property: found!.property });
    expect(text).toContain(`${found!.property} is violated`);
    expect(text).toContain('becomes leader of term');
    expect(html).toContain('<svg class="space-time"');
  });
});
