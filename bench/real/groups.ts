/** All experiments with real programs. */
import type { ExperimentGroup } from './experiment.ts';
import { PROXY_GROUP } from './proxies/experiments.ts';
import { STORE_GROUP } from './stores/group.ts';

export const GROUPS: readonly ExperimentGroup[] = [PROXY_GROUP, STORE_GROUP];
