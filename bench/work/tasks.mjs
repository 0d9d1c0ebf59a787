/**
 * The tasks whose work is counted. Each prepares its input, and returns the function to count. They run on one thread and import
 * single modules, so that a count names its file. `folder` is empty and temporary.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../speed/baseline.mjs';

const load = (module) => import(new URL(`../../dist/${module}.js`, import.meta.url));
const sourceOf = (file) => ({ name: file, text: readFileSync(join(ROOT, file), 'utf8'), sha256: '' });
const REPORT = { page: true, formats: [], command: 'fivenines' };

async function scenarioOf(file, overrides = []) {
  const { parseScenario } = await load('index');
  const parsed = parseScenario(sourceOf(file), { force: true, overrides });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  return parsed.scenario;
}

async function runOf(file, duration) {
  const { runScenario } = await load('index');
  const scenario = await scenarioOf(file, [['duration', duration]]);
  return () => runScenario(scenario, 1, { skip: false });
}

export const TASKS = {
  /** 100 servers. The run is short, so that what a run costs for each server counts beside its requests. */
  pool: () => runOf('bench/speed/scenarios/pool.yaml', '2s'),

  /** Five Raft replicas under writes. */
  store: () => runOf('bench/speed/scenarios/store-commands.yaml', '1s'),

  /** `checkSystem` on the example Raft, which has tasks and a `durable` property. */
  async protocol(folder) {
    const { compileExample } = await import('../speed/compile-example.mjs');
    const { raft } = await import(await compileExample(ROOT, 'raft', folder, 'dist/index.js'));
    const { checkSystem } = await load('testing/index');
    return () => checkSystem(raft(), { runs: 40 });
  },

  /** A protocol definition that does little but sync, so that the work of its host stands out. */
  async syncs() {
    const { checkSystem } = await load('testing/index');
    const create = (env, { peers }) => ({
      state: { count: 0 },
      start({ records }) {
        this.state.count = records.length;
      },
      request(_, call) {
        this.state.count++;
        env.storage.append('add');
        env.storage.sync(call);
      },
      synced(call) {
        for (const peer of peers) env.send(peer, { kind: 'stored' });
        env.reply(call);
      },
      receive() {},
    });
    const durable = { stored: (_, state) => state.count > 0 };
    return () =>
      checkSystem({ name: 'counter', nodes: { peer: 3 }, operations: ['add'], create, durable }, { runs: 50 });
  },

  async hunt() {
    await load('index');
    const { createCampaign } = await load('search/hunt/campaign');
    const { buildPlan } = await load('search/hunt/plan-source');
    const { runPlan } = await load('search/hunt/run-plan');
    const messageKinds = ['append', 'append-response', 'heartbeat', 'request-vote', 'vote-response'].map(
      (kind) => `raft/${kind}`,
    );
    const space = { protocol: 'raft', options: {}, messageKinds, carriers: ['raft/append'], beyond: false };
    return () => {
      const campaign = createCampaign(space, { seed: 1 });
      for (let run = 0; run < 60; run++) {
        const trial = campaign.next();
        campaign.feed(trial, runPlan(buildPlan(space, trial)));
      }
    };
  },

  /** A lab, from its variants to its report. */
  async comparison(folder) {
    const file = 'scenarios/labs/4-raft-and-paxos.yaml';
    const { name, description, compare } = await scenarioOf(file);
    const seeds = 8;
    const { loadVariants, overridesOfGrid } = await load('simulation/compare/load-variants');
    const { measureRun } = await load('simulation/compare/measure-run');
    const { assembleComparison } = await load('simulation/compare/assemble-comparison');
    const { writeComparison } = await load('host/campaigns/compare/write-comparison');
    const { OutputFolder } = await load('host/files/output/output-folder');
    return () => {
      const { scenarios } = loadVariants(sourceOf(file), overridesOfGrid(compare.vary, String), {});
      const runs = scenarios.flatMap((scenario, variant) =>
        Array.from({ length: seeds }, (_, seed) => ({ ...measureRun(scenario, seed, {}), variant, seed })),
      );
      const scenario = { name, description, sha256: '', text: '', overrides: [] };
      const context = { ...compare, axes: compare.vary, version: '0', scenario, scenarios, interrupted: false };
      return writeComparison(new OutputFolder(folder), assembleComparison(runs, context), REPORT);
    };
  },

  /** An estimate by incidents, with its checks, pictures and report. */
  async estimate(folder) {
    const file = 'bench/work/estimate.yaml';
    const scenario = await scenarioOf(file);
    const { followPlan, planEstimates, USUAL_GOAL } = await load('simulation/shortcuts/incidents/plan-estimates');
    const { planPictures, simulatePicture } = await load('simulation/shortcuts/incidents/summarize/picture-estimate');
    const { assembleEstimate } = await load('simulation/assemble-result');
    const { writeIncidents } = await load('host/files/write-incidents');
    const { writeReport } = await load('host/files/write-report');
    const { OutputFolder } = await load('host/files/output/output-folder');
    return async () => {
      const [estimation] = followPlan(planEstimates([scenario], USUAL_GOAL));
      const { tasks, addTo } = planPictures(estimation, true);
      const context = { version: '0', interrupted: false, text: '', overrides: [] };
      const result = addTo(assembleEstimate(estimation, USUAL_GOAL.precision, context), tasks.map(simulatePicture));
      const output = new OutputFolder(folder);
      const withIncidents = await writeIncidents(output, result, estimation, { source: sourceOf(file), page: true });
      await writeReport(output, withIncidents, [], REPORT);
    };
  },
};
