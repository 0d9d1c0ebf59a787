/** Repair, scrubbing, rebalancing and loss, without clients. */
import { describe, expect, it } from 'vitest';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { problemsOf, runText } from '../../engine/service-runtime/run-text.ts';
import { filesText, measureFiles, metricsOf } from './run-files.ts';

const faults = (...list: string[]): string => `faults: [${list.join(', ')}]`;
/** Every server has every block, so amounts are exact. */
const FULL = 'blocks: 100, blockSize: 100MB, instances: 3';
/** The same, with a fourth server that is empty and can take repairs. */
const SPARE = 'blocks: 100, blockSize: 100MB, instances: 4, joins: [{at: 0s, nodes: files-4}], rebalance: false';
/** Four data servers, n4 to n7, apart from the metadata servers. */
const apart = (keys: string, ...list: string[]): string => `duration: 1h
topology: {nodes: 7}
services:
  files: {kind: file-system, blocks: 100, blockSize: 100MB, nodes: n4..n7, metadata: {nodes: n1..n3}, ${keys}}
${faults(...list)}`;

describe('repair', () => {
  it('copies nothing for a reboot', () => {
    const metrics = measureFiles('1h', SPARE, faults('{crash: files-1, at: 1min, for: 10min}'));
    expect(metrics).toMatchObject({ repairTraffic: 0, underReplicatedTime: 600, mostUnreadable: 0 });
  });

  it.each([
    ['two copies for each server', '', 100],
    ['the budget', ', repair: {bandwidth: 10MB/s}', 1000],
    ['a third of the disk for each copy', ', server: {diskBandwidth: 30MB/s}', 500],
    ['a third of the link for each copy', ', server: {linkBandwidth: 30MB/s}', 500],
  ])('begins 10 min 30 s after the last heartbeat, and is limited by %s', (_, keys, seconds) => {
    const metrics = measureFiles('1h', SPARE + keys, faults('{crash: files-1, at: 1min}'));
    expect(metrics.repairTraffic).toBe(100 * 100e6);
    expect(metrics.underReplicatedTime).toBeGreaterThan(627 + seconds);
    expect(metrics.underReplicatedTime).toBeLessThanOrEqual(630 + seconds);
  });

  it('learns of a wiped disk from the block report', () => {
    const metrics = measureFiles('1h', FULL, faults('{wipe: files-1, at: 1min, for: 1min}'));
    expect(metrics.underReplicatedTime).toBeCloseTo(60 + 100, 3);
  });

  it('waits for a metadata quorum', () => {
    const keys = 'blocks: 300, blockSize: 1MB, instances: 12';
    const outage = '{crash: files-1 and files-2, at: 1min, for: 30min}';
    const metrics = measureFiles('1h', keys, faults(outage, '{wipe: files-7, at: 1min}'));
    expect(metrics.underReplicatedTime).toBeGreaterThan(1800);
    expect(metrics.writeAvailability).toBeCloseTo(0.5, 2);
  });

  it('reads six fragments for each one of a 6+3 code', () => {
    const keys = SPARE.replace('instances: 4', 'instances: 10, code: {data: 6, parity: 3}').replace(
      'files-4',
      'files-10',
    );
    expect(measureFiles('1h', keys, faults('{wipe: files-5, at: 0s}')).repairTraffic).toBeCloseTo(100 * 100e6, -1);
  });

  it('saves the most urgent blocks from a third failure, which the oldest-first order does not', () => {
    const lost = (order: string): number =>
      measureFiles(
        '1h',
        `blocks: 900, placement: random, repair: {order: ${order}, bandwidth: 50MB/s}`,
        faults('{wipe: files-4, at: 0s}', '{wipe: files-5, at: 10s}', '{wipe: files-6, at: 16min}'),
      ).blocksLost;
    expect(lost('most-urgent-first')).toBe(0);
    expect(lost('oldest-first')).toBeGreaterThan(2);
  });

  it('repairs around a partition, and takes the servers back afterwards', () => {
    const metrics = measureFiles(
      '20min',
      `${SPARE}, heartbeat: {deadAfter: 20s}`,
      faults('{isolate: files-1, at: 1min, for: 30s}'),
    );
    expect(metrics.repairTraffic).toBeGreaterThan(0);
    expect(metrics.underReplicatedTime).toBeLessThan(31);
  });

  it.each([
    ['waits while the target is cut off from the sources', 'partition: [n5 and n6, n7]', 1800 + 100],
    ['waits while every packet to the target is lost', 'link-loss: [n5 and n6, n7], share: 100%', 1900],
    ['slows down with the links', 'bandwidth: [n5 and n6, n7], rate: 30MB/s', 630 + 10_000 / 60],
  ])('%s', (_, fault, seconds) => {
    const keys = 'joins: [{at: 0s, nodes: n7}], rebalance: false';
    const text = apart(keys, '{crash: n4, at: 1min}', `{${fault}, at: 1min, for: 30min}`);
    expect(Math.abs(metricsOf(runText(text)).underReplicatedTime - seconds)).toBeLessThan(3.5);
  });

  describe('of two file systems on the same machines', () => {
    /** Each copies 1 GB from n5 to n6. */
    const secondsOf = (topology: string, ...more: string[]): number[] => {
      const keys = `kind: file-system, blocks: 10, blockSize: 100MB, replicas: 2, nodes: n4..n6, metadata: {nodes: n1..n3},
      joins: [{at: 0s, nodes: n6}], rebalance: false, heartbeat: {every: 10ms, deadAfter: 20ms}`;
      const result = runText(`duration: 10min
topology: {nodes: 6, ${topology}}
services: {files: {${keys}}, other: {${keys}}}
${faults('{crash: n4, at: 1min}', ...more)}`);
      return ['files', 'other'].map((name) => Math.round(metricsOf(result, name).underReplicatedTime));
    };

    it('shares a link', () => {
      expect(secondsOf('', '{bandwidth: [n5, n6], rate: 20MB/s, at: 1s}')).toEqual([100, 100]);
    });

    it("shares a machine's disk", () => {
      expect(secondsOf('node: {disk: {bandwidth: 40MB/s}}')).toEqual([50, 50]);
    });

    it('keeps its progress when a link slows down', () => {
      // 200 MB/s for 1 s, and then 1.8 GB at 20 MB/s.
      expect(secondsOf('', '{bandwidth: [n5, n6], rate: 20MB/s, at: 61s}')).toEqual([91, 91]);
    });
  });

  it.each([
    ['a reboot', '{crash: n7, at: 10s, for: 1min}'],
    ['a partition from the other data servers', '{partition: [n4 and n5 and n6, n7], at: 10s, for: 1min}'],
  ])('goes on filling a new server after %s', (_, fault) => {
    const { rebalanceTraffic } = metricsOf(runText(apart('joins: [{at: 1s, nodes: n7}]', fault)));
    expect(rebalanceTraffic / 100e6).toBeGreaterThanOrEqual(75);
    expect(rebalanceTraffic / 100e6).toBeLessThan(78);
  });

  it('gives the same result with and without skipping', () => {
    const text = filesText('15min', 'blocks: 500', faults('{wipe: files-5, at: 10s, for: 11min}'));
    const [skipped, simulated] = [true, false].map((skip) => runText(text, 1, { skip }));
    expect(skipped.skippedSeconds).toBeGreaterThan(850);
    expect(metricsOf(skipped)).toEqual(metricsOf(simulated));
  });
});

describe('loss', () => {
  const ON_OWN_NODES =
    'blocks: 100, instances: 6, metadata: {nodes: files-1..files-3}, joins: [{at: 0s, nodes: files-1..files-3}], rebalance: false';

  it('counts blocks without an intact copy as lost, and replaces them', () => {
    const metrics = measureFiles('4h', ON_OWN_NODES, faults('{wipe: files-4 and files-5 and files-6, at: 1h}'));
    expect(metrics).toMatchObject({ blocksLost: 100, lossEvents: 1, readAvailability: 0.75, writeAvailability: 1 });
  });

  it('counts blocks on servers that are merely down as unreadable', () => {
    const metrics = measureFiles(
      '4h',
      ON_OWN_NODES,
      faults('{crash: files-4 and files-5 and files-6, at: 1h, for: 2h}'),
    );
    expect(metrics).toMatchObject({ blocksLost: 0, mostUnreadable: 100, readAvailability: 0.5 });
  });

  it('finds bit rot within the scrub period', () => {
    const metrics = measureFiles('2d', `${FULL}, scrub: 1d`, faults('{bit-rot: files-1, at: 1h}'));
    expect(metrics).toMatchObject({ corruptionsFound: 1, repairTraffic: 100e6, blocksLost: 0 });
    expect(metrics.underReplicatedTime).toBeLessThan(86_403);
  });

  it('loses a block whose last replica has rotted unnoticed', () => {
    const keys = 'blocks: 1, replicas: 2, instances: 2, metadata: {servers: 1}, scrub: 100y';
    expect(measureFiles('3h', keys, faults('{bit-rot: files-1, at: 1h}', '{wipe: files-2, at: 2h}')).blocksLost).toBe(
      1,
    );
  });

  it('gives no rate of loss if no biased cycle has lost anything', () => {
    const crashes = faults('{crash: each node, mtbf: {exponential: 1y}, repair: 1min}');
    const metrics = measureFiles('1s', FULL, `${crashes}\nrareEvents: {cycles: 50}`);
    expect(metrics.lossCycles).toBe(0);
    expect(metrics.clusterLossesPerYear).toBeUndefined();
  });

  it('biases failures into the time of a repair, which is shorter than the fault', () => {
    // Either of two replicas fails, and the other within the hour that detection takes: 2λ · λ · 1 h.
    const keys =
      'nodes: zone a, metadata: {nodes: zone b}, blocks: 1, blockSize: 1kB, replicas: 2, heartbeat: {deadAfter: 1h}';
    const text = filesText(
      '1s',
      keys,
      `${faults('{wipe: each node in zone a, mtbf: {exponential: 10y}, repair: 7d}')}\nrareEvents: {cycles: 3000}`,
    );
    const metrics = metricsOf(runText(text.replace('[a, b, c]', '{a: {nodes: 4}, b: {nodes: 1}}')));
    expect(metrics.lossRateError).toBeLessThan(0.1);
    expect(Math.abs(metrics.clusterLossesPerYear / (0.02 / 8760) - 1)).toBeLessThan(3 * metrics.lossRateError);
  });

  it('begins every biased cycle with the initial placement, which many failures would concentrate on few servers', () => {
    const keys = 'nodes: zone a, metadata: {nodes: zone b}, blocks: 120, blockSize: 1kB, heartbeat: {deadAfter: 10h}';
    const wipes = faults('{wipe: each node in zone a, mtbf: {exponential: 10y}, repair: 7d}');
    const text = filesText('1s', keys, `${wipes}\nrareEvents: {cycles: 600}`);
    const metrics = metricsOf(runText(text.replace('[a, b, c]', '{a: {nodes: 6}, b: {nodes: 1}}')));
    // Six servers form 20 copysets, each with 6 blocks on average.
    const blocksPerLoss = (120 * metrics.blockLossesPerYear) / metrics.clusterLossesPerYear;
    expect(Math.abs(blocksPerLoss - 6)).toBeLessThan(1);
  });
});

describe('scenario files', () => {
  it.each([
    ['blocks: 10, instances: 8, code: {data: 6, parity: 3}', 'needs 9 data servers, but it starts with 8'],
    ['blocks: 10, instances: 3, joins: [{at: 1s, nodes: files-3}]', 'needs 3 data servers, but it starts with 2'],
    ['blocks: 1000000', 'does not fit'],
    ['blocks: 1000000000, blockSize: 1B', 'more than the limit'],
    ['blocks: 10, replicas: 2, code: {data: 2, parity: 1}', 'cannot both be set'],
    ['blocks: 10, heartbeat: {every: 1min}', 'staleAfter is not longer'],
    ['blocks: 10, instances: 3, metadata: {servers: 5}', 'do not fit on 3'],
  ])('refuse %s', (keys, message) => {
    expect(problemsOf(filesText('1min', keys)).map((problem) => problem.message)).toEqual([
      expect.stringContaining(message),
    ]);
  });

  it('accept checks of the metadata store without a warning', () => {
    const text = filesText('1min', 'blocks: 10', 'verify: {logs: true, linearizability: true}');
    const parsed = parseScenario({ name: 'test.yaml', text: `name: test\n${text}`, sha256: '' });
    expect(parsed.ok && parsed.warnings).toEqual([]);
  });

  it('refuse a scripted operation via a data server', () => {
    const client = 'clients: {script: {target: files, operations: [{at: 1s, read: x, via: files-5}]}}';
    expect(problemsOf(filesText('1min', 'blocks: 10', client))[0].message).toContain('not a metadata server');
  });

  it.each([
    ['blocks: 10', []],
    ['blocks: 10, replicas: 4', ['some of them fail together']],
    ['blocks: 10, code: {data: 10, parity: 4}', ['makes blocks unreadable']],
    ['blocks: 10, code: {data: 6, parity: 3}', []],
    ['blocks: 345000', ['no room to repair']],
    ['blocks: 10, server: {capacity: 1GB}', ['writes up to 16.76 GiB']],
  ])('warn of %s: %j', (keys, messages) => {
    const users =
      'target: files, arrivals: {poisson: 1/s}, valueSize: 100MB, mix: {write: 100%}, keys: {uniform: 1000}';
    const text = `name: test\n${filesText('1min', keys, `clients: {users: {${users}}}`)}`;
    const parsed = parseScenario({ name: 'test.yaml', text, sha256: '' });
    expect(parsed.ok && parsed.warnings.map(({ message }) => message)).toEqual(
      messages.map((text) => expect.stringContaining(text)),
    );
  });
});
