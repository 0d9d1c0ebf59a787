/** Campaigns against one mutant: the hunter as it is, with the mutant in place of the algorithm. */
import './register-examples.ts';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { discoverMessageKinds } from '../../src/search/hunt/discover-message-kinds.ts';
import type { HuntSpace } from '../../src/search/hunt/hunt-space.ts';
import { runPlan } from '../../src/search/hunt/run-plan.ts';
import { allRangePlacements } from '../../src/service-kinds/sharded-store/hunt/range-space.ts';
import { projectRoot } from '../validation/project-root.ts';
import { BUNDLES, bundleMutant } from './bundle.ts';
import type * as Hunter from './hunt-all.ts';
import type { Mutant } from './mutant.ts';

export interface CampaignLimits {
  readonly seeds: readonly number[];
  /** A campaign is given up after so many seconds. */
  readonly seconds: number;
  /** And after so many runs, if given. */
  readonly runs?: number;
  readonly jobs: number;
}

export interface CampaignResult {
  readonly seed: number;
  /** Runs and CPU seconds to the first finding; undefined for none. */
  readonly found: FirstFinding | undefined;
  readonly runs: number;
  readonly seconds: number;
  /** The annotated trace of the simplest counterexample; empty where none was shrunk. */
  readonly trace: readonly string[];
}

export interface FirstFinding {
  readonly property: string;
  readonly runs: number;
  readonly seconds: number;
  /** Faults, admin operations and operations of the simplest counterexample; undefined where none was shrunk. */
  readonly decisions: number | undefined;
}

/** Takes the place of the property if the plan fails without the patch too. */
const FALSE_REPORT = 'also without the patch';

const MODULES = ['hunt-all.ts', 'hunt-worker.ts'].map((name) => join(projectRoot(), 'bench/mutants', name));

const spaces = new Map<string, HuntSpace>();

/** What `fivenines hunt` draws from for that protocol or upgrade, with nothing fixed. Learned from the correct one. */
export function spaceOf({ protocol, upgrade, isSharded }: Mutant): HuntSpace {
  const name = `${upgrade?.join('..') ?? protocol}${isSharded ? ' in ranges' : ''}`;
  let space = spaces.get(name);
  if (space === undefined) {
    const known = {
      options: {},
      ...(isSharded ? { rangePlacements: allRangePlacements() } : {}),
      beyond: false,
      ...(upgrade ? { protocol: upgrade[0], upgrade } : { protocol }),
    };
    space = { ...known, ...discoverMessageKinds(known) };
    spaces.set(name, space);
  }
  return space;
}

/**
 * One campaign a seed, one after the other, until most have found nothing. The first that finds it also shrinks what it
 * found, if `shrink`.
 */
export async function huntMutant(mutant: Mutant, limits: CampaignLimits, shrink = true): Promise<CampaignResult[]> {
  const folder = join(BUNDLES, `${mutant.protocol}-${mutant.id}-${process.pid}`);
  try {
    await bundleMutant(MODULES, folder, mutant);
    const module = (await import(pathToFileURL(join(folder, 'hunt-all.js')).href)) as typeof Hunter;
    const results: CampaignResult[] = [];
    for (const seed of limits.seeds) {
      const shrinks = shrink && results.every(({ found }) => found === undefined);
      results.push(await campaign(module, mutant, seed, limits, shrinks));
      const missed = results.filter(({ found }) => found === undefined).length;
      if (2 * missed > limits.seeds.length) break;
    }
    return results;
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

async function campaign(
  { huntAll, traceOf }: typeof Hunter,
  mutant: Mutant,
  seed: number,
  { seconds, runs, jobs }: CampaignLimits,
  shrinks: boolean,
): Promise<CampaignResult> {
  const begin = process.cpuUsage();
  const passed = (): number => {
    const { user, system } = process.cpuUsage(begin);
    return (user + system) / 1e6;
  };
  const enough = new AbortController();
  let first: Omit<FirstFinding, 'decisions'> | undefined;
  const hunted = await huntAll({
    space: spaceOf(mutant),
    seed,
    seconds,
    runs,
    jobs,
    plugins: [],
    stopAfter: 1,
    signal: enough.signal,
    onFinding({ violation, run, plan }) {
      first ??= {
        runs: run + 1,
        seconds: passed(),
        property: runPlan(plan).violations.length === 0 ? violation.property : FALSE_REPORT,
      };
      if (!shrinks) enough.abort();
    },
  });
  // What the report of the hunt begins with, if it is about this bug.
  const group = hunted.groups.find(({ property }) => mutant.properties.includes(property));
  const plan = shrinks ? group?.best.plan : undefined;
  const decisions = plan && plan.faults.length + plan.adminOperations.length + plan.operations.length;
  const found = first === undefined ? undefined : { ...first, decisions };
  const trace = group && plan ? traceOf(plan, group.property) : [];
  return { seed, found, runs: hunted.runs, seconds: hunted.seconds, trace };
}
