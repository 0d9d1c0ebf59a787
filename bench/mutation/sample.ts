/** The sample of sites, and the hunter with all of their mutants compiled in. */
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'rolldown';
import { murmur3 } from '../../src/core/hash.ts';
import { projectRoot } from '../validation/project-root.ts';
import { findSites, guardLoops, instrument, type Site } from './sites.ts';

export type Hunter = typeof import('./hunter.ts');

/** By folder of `src/algorithms/`: its share of the sample, and what is hunted. `a..b` is an upgrade. */
export const FAMILIES = {
  consensus: { share: 0.3, hunts: ['raft', 'multi-paxos', 'raft..raft-2'] },
  replication: { share: 0.4, hunts: ['primary-backup', 'chain', 'craq', 'quorum'] },
  election: { share: 0.125, hunts: ['client-go', 'zookeeper', 'chubby'] },
  detection: { share: 0.175, hunts: ['swim', 'lifeguard', 'phi-accrual', 'fixed-timeout'] },
} as const;

export type Family = keyof typeof FAMILIES;

const ALGORITHMS = join(projectRoot(), 'src/algorithms');

export const familyOf = ({ file }: Site): Family => file.split('/')[0] as Family;

/** The sites with the lowest hashes, so that an edit of the source changes the sample only where it adds or removes a site. */
export function sampleSites(count: number, seed: number): Site[] {
  return Object.entries(FAMILIES).flatMap(([family, { share }]) => {
    const files = readdirSync(join(ALGORITHMS, family), { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.ts'))
      .map((name) => `${family}/${name.split(sep).join('/')}`)
      .sort();
    const all = files.flatMap((file) => findSites(file, readFileSync(join(ALGORITHMS, file), 'utf8')));
    const hashes = new Map(all.map((site) => [site, murmur3(`${seed} ${site.id}`)]));
    const chosen = new Set(all.toSorted((a, b) => hashes.get(a)! - hashes.get(b)!).slice(0, Math.round(share * count)));
    return all.filter((site) => chosen.has(site));
  });
}

/** The mutant of `sites[i]` has the number `i`. The global `mutants` must be set first. */
export async function loadHunter(sites: readonly Site[]): Promise<Hunter> {
  // Within node_modules, so that what is not bundled is found.
  const folder = join(projectRoot(), `node_modules/.cache/fivenines-mutation-${process.pid}`);
  const transform = (code: string, id: string): string | null => {
    const file = relative(ALGORITHMS, id).split(sep).join('/');
    const own = sites.filter((site) => site.file === file);
    const isMutable = file.split('/')[0] in FAMILIES;
    return isMutable ? guardLoops(instrument(code, own, (site) => sites.indexOf(site))) : null;
  };
  try {
    await build({
      input: join(projectRoot(), 'bench/mutation/hunter.ts'),
      platform: 'node',
      logLevel: 'silent',
      plugins: [{ name: 'mutants', transform }],
      output: { format: 'esm', dir: folder, entryFileNames: 'hunter.mjs' },
    });
    return await import(pathToFileURL(join(folder, 'hunter.mjs')).href);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
