/**
 * `npm run bench -- strategies [--only raft/R1] [--runs 1200]`: how many runs of each strategy of a hunt fail. The default is a sample of
 * the stores' bugs that take hundreds of runs to find. The seed is not that of docs/validation/mutants.tsv.
 */
import '../../src/service-kinds/registry.ts';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { projectRoot } from '../validation/project-root.ts';
import { BUNDLES, bundleMutant } from './bundle.ts';
import type * as Counter from './count-failures.ts';
import { spaceOf } from './hunt-mutant.ts';
import { MUTANTS } from './mutants.ts';

const SEED = 2;
const SAMPLE =
  'raft/R1,raft/M11,raft/Q10,raft/X4,raft/Z2,raft/V9,multi-paxos/Q7,multi-paxos/W13,primary-backup/B7,craq/J13,vsr/FC1';
const { values } = parseArgs({
  options: { only: { type: 'string', default: SAMPLE }, runs: { type: 'string', default: '1200' } },
});
const chosen = MUTANTS.filter(({ protocol, id }) => values.only.split(',').includes(`${protocol}/${id}`));

for (const mutant of chosen) {
  const folder = join(BUNDLES, `strategies-${mutant.protocol}-${mutant.id}-${process.pid}`);
  await bundleMutant([join(projectRoot(), 'bench/mutants/count-failures.ts')], folder, mutant);
  const { countFailures }: typeof Counter = await import(pathToFileURL(join(folder, 'count-failures.js')).href);
  const counts = Object.entries(countFailures(spaceOf(mutant), SEED, Number(values.runs)));
  rmSync(folder, { recursive: true });
  process.stdout.write(
    `${`${mutant.protocol}/${mutant.id}`.padEnd(20)}${counts.map(([name, { runs, failures }]) => `${name} ${failures} of ${runs}`).join('  ')}\n`,
  );
}
