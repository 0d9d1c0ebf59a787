/** All experiments with real programs. */
import type { ExperimentGroup } from './experiment.ts';
import { PROXY_GROUP } from './proxies/experiments.ts';

export const GROUPS: readonly ExperimentGroup[] = [PROXY_GROUP];
