/** The experiments with stores, as `main.ts` runs them. */
import { readFileSync } from 'node:fs';
import type { ExperimentGroup } from '../experiment.ts';
import { etcd } from './etcd.ts';
import { STORE_EXPERIMENTS } from './experiments.ts';
import { haproxyPatroni } from './haproxy-patroni.ts';
import { patroni } from './patroni.ts';
import { redisSentinel } from './redis-sentinel.ts';
import { runTrial } from './trial.ts';

const FOLDER = 'bench/real/stores';
const PRODUCTS = { 'redis-sentinel': redisSentinel, patroni, 'haproxy-patroni': haproxyPatroni, etcd };

export const STORE_GROUP: ExperimentGroup = {
  folder: FOLDER,
  experiments: STORE_EXPERIMENTS.map((experiment) => {
    const { id, product, fault, metric, trials } = experiment;
    const configuration = `${FOLDER}/scenarios/configs/${experiment.configuration}`;
    return {
      id,
      product,
      configuration,
      fault,
      metric,
      unit: metric === 'downtime' ? 's' : 'writes',
      scenario: `${FOLDER}/scenarios/${id}.yaml`,
      program: PRODUCTS[product].program,
      driver: PRODUCTS[product].driver.library,
      trialCount: trials,
      runTrial: (index) => runTrial(PRODUCTS[product], readFileSync(configuration, 'utf8'), experiment, index),
    };
  }),
};
