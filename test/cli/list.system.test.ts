import { describe, expect, it } from 'vitest';
import { autoscalingAlgorithms } from '../../src/algorithms/autoscaling/registry.ts';
import { balancingAlgorithms } from '../../src/algorithms/balancing/registry.ts';
import { electionRecipes } from '../../src/algorithms/election/registry.ts';
import { schedulingAlgorithms } from '../../src/algorithms/scheduling/registry.ts';
import { allTopics, metricEntries } from '../../src/cli/list-topics.ts';
import { METRIC_DEFINITIONS } from '../../src/cli/metric-definitions.ts';
import { findTopic } from '../../src/cli/topic-index.ts';
import { namesOf } from '../../src/engine/measure/metric-family.ts';
import { batchFamily } from '../../src/service-kinds/batch/measure/batch-metrics.ts';
import { fivenines, folderWith } from './fivenines.ts';

const ALGORITHMS = [
  ['balancers', balancingAlgorithms],
  ['autoscalers', autoscalingAlgorithms],
  ['schedulers', schedulingAlgorithms],
  ['election-recipes', electionRecipes],
] as const;

describe('fivenines list', () => {
  it('prints one line per topic when no topic is given, and all entries as JSON', () => {
    const { stdout } = fivenines(['list']);
    const topics = [...stdout.matchAll(/^ {2}(\S+) {2,}\S/gm)].map(([, topic]) => topic);
    expect(topics.sort()).toEqual(Object.keys(allTopics()).sort());
    expect(stdout.split('\n').length).toBeLessThan(topics.length + 25);
    const json = JSON.parse(fivenines(['list', '--json']).stdout) as Record<string, unknown[]>;
    expect(Object.keys(json)).toEqual(Object.keys(allTopics()));
    expect(json.faults).toContainEqual(expect.objectContaining({ name: 'crash' }));
  });

  it.each(ALGORITHMS)('shows all %s with their sources', (topic, algorithms) => {
    const { stdout } = fivenines(['list', topic]);
    const marked = stdout.replace(/example: .+/g, 'example');
    for (const { summary, source } of algorithms.values())
      expect(marked).toContain(`${summary}\n    example\n    source: ${source}\n`);
  });

  it('shows the cost and the options of each, also as JSON', () => {
    const { stdout } = fivenines(['list', 'balancers']);
    expect(stdout).toMatch(
      /power-of-d-choices .*\n {4}example: .*\n {4}source: .*\n {4}cost: .*\n {4}d \(integer, default 2/,
    );
    const json = JSON.parse(fivenines(['list', 'balancers', '--json']).stdout) as {
      name: string;
      complexity: string;
    }[];
    expect(json.map(({ name }) => name)).toEqual([...balancingAlgorithms.keys()]);
    expect(json[0].complexity).toContain('O(1)');
  });

  it('shows every metric with its unit and which way is better, on one line', () => {
    const { stdout } = fivenines(['list', 'metrics']);
    expect(stdout).toMatch(
      /\n {2}latency\.<client>\.<operation>\.<quantile> +seconds, lower is better; the latency .* any percentile/,
    );
    expect(stdout).not.toMatch(/is better(; <quantile>.*)?\n/);
    expect(stdout).toMatch(/\n {2}availability\.time +share, higher is better; the share of simulated time in which/);
    for (const name of namesOf(batchFamily, '<batch>')) expect(stdout).toContain(`${name} `);
    const names = [...stdout.matchAll(/^ {2}(\S+)/gm)].map(([, name]) => name);
    expect(new Set(names).size).toBe(names.length);
    const json = JSON.parse(fivenines(['list', 'metrics', '--json']).stdout) as Record<string, string>[];
    expect(json).toContainEqual(expect.objectContaining({ name: 'failover.count', unit: 'count', better: 'lower' }));
  });

  it('defines only metrics that it lists', () => {
    const listed = metricEntries().map(({ name }) => name.replace('.<quantile>', ''));
    expect([...METRIC_DEFINITIONS.keys()].filter((name) => !listed.includes(name))).toEqual([]);
  });

  it('knows no topic by a name that every object has', () => {
    const { status, stderr } = fivenines(['list', 'constructor']);
    expect({ status, stderr }).toEqual({
      status: 2,
      stderr: expect.stringContaining('unknown topic "constructor"'),
    });
  });

  it('describes the keys that errors list', () => {
    const keys = 'clients: {users: {target: web, xyz: 3}}\nwarmupp: 1s\nxyz: 1\n';
    const services = 'services: {web: {kind: pool, serviceTime: 1ms, xyz: 1}}\n';
    const cwd = folderWith({ 'a.yaml': `name: x\nduration: 1s\ntopology: {nodes: 1}\n${services}${keys}` });
    const { stderr } = fivenines(['validate', 'a.yaml'], { cwd });
    const topics = [...stderr.matchAll(/`fivenines list (\S+)` describes them/g)].map(([, topic]) => topic);
    expect(topics).toEqual(['pool', 'clients', 'file']);
    for (const topic of topics) expect(fivenines(['list', topic]).stdout).toMatch(/\n {2}\S+ .*\(required\)\n/);
  });

  it('shows nested keys by their paths', () => {
    expect(fivenines(['list', 'pool']).stdout).toMatch(/^ {2}circuitBreaker\.window /m);
  });

  it.each([
    ['elections', 'election-recipes'],
    ['election', 'election-recipes'],
    ['detectors', 'detection'],
    ['Failure_Detector', 'detection'],
    ['balancer', 'balancers'],
    ['load-balancers', 'balancers'],
    ['pools', 'pool'],
    ['stores', 'replicated-store'],
    ['workers', 'worker-group'],
    ['members', 'membership'],
    ['batches', 'batch'],
    ['quantity', 'quantities'],
    ['controlPlane', 'control-planes'],
    ['cause', 'causes'],
  ])('takes %s for %s', (name, topic) => {
    expect(findTopic(name)).toBe(topic);
  });

  it('accepts synonyms and groups, and points from an entry to its topic', () => {
    expect(fivenines(['list', 'detectors', '--json'])).toEqual(fivenines(['list', 'detection', '--json']));
    expect(fivenines(['list', 'services']).stdout).toMatch(/^Services\n {2}replicated-store /);
    expect(fivenines(['list', 'raft'])).toMatchObject({
      status: 2,
      stderr: 'fivenines: unknown topic "raft": see `fivenines list consensus`\n',
    });
  });
});
