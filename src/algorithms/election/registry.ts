/** The election recipes by name. Plug-ins add theirs before a scenario is read. */

import { type BuiltIn, builtInsByName } from '../../core/parameters.ts';
import { addWithMetrics, whileWithMetrics } from '../metric-registry.ts';
import { chubby } from './chubby.ts';
import { clientGo } from './client-go.ts';
import type { ElectionRecipe } from './election.ts';
import { zookeeper } from './zookeeper.ts';

const builtIn: readonly BuiltIn<ElectionRecipe>[] = [clientGo, zookeeper, chubby];
const recipes = builtInsByName<ElectionRecipe>(builtIn);

export const electionRecipes: ReadonlyMap<string, ElectionRecipe> = recipes;

/** Registers `recipe` under its name. Throws if the name is taken or a required member is missing. */
export const registerElection = (recipe: ElectionRecipe): void =>
  addWithMetrics(recipes, recipe, { called: 'an election recipe', needs: ['options', 'create(environment, options)'] });

/**
 * Calls `act` with `recipe` registered, replacing any recipe of that name. The registration ends when `act` returns.
 */
export const withElection = <T>(recipe: ElectionRecipe, act: () => T): T => whileWithMetrics(recipes, recipe, act);
