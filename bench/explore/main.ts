/**
 * `npm run validate -- explore [counts | bugs]`: compares explorations with the results of an independent prototype. It
 * ends with exit code 1 if a count differs, or if a planted bug is missed or needs a longer trace.
 */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { ConsensusProtocol } from '../../src/algorithms/consensus/consensus.ts';
import { multiPaxos } from '../../src/algorithms/consensus/multi-paxos/multi-paxos.ts';
import { raft } from '../../src/algorithms/consensus/raft/raft.ts';
import type { Transport } from '../../src/engine/cluster/topology.ts';
import { runExploration } from '../../src/host/campaigns/explore/run-exploration.ts';
import { storeSubject } from '../../src/host/campaigns/explore/subject.ts';
import type { ExplorationBounds } from '../../src/search/explore/bounds.ts';
import { describeBounds } from '../../src/search/explore/messages.ts';
import { BUNDLES, bundleMutant } from '../mutants/bundle.ts';
import { MUTANTS } from '../mutants/mutants.ts';
import { projectRoot } from '../validation/project-root.ts';
import { searchTwoPhase } from './two-phase.ts';
import { unordered } from './unordered.ts';

type Bounds = Partial<ExplorationBounds>;

const COUNTS: readonly (readonly [ConsensusProtocol, Transport, Bounds, states: number, depth: number])[] = [
  [raft, 'stream', { terms: 1, timeouts: 3 }, 18_059, 21],
  [raft, 'datagram', { terms: 1, timeouts: 3 }, 64_345, 23],
  [multiPaxos, 'stream', { terms: 1, timeouts: 3 }, 70_142, 36],
  [raft, 'stream', { terms: 2, timeouts: 2 }, 470_131, 31],
];

/** Mutants of bench/mutants, and the tutorial's protocol. */
const BUGS: readonly (readonly [id: string, Transport, Bounds, steps: number])[] = [
  ['E8', 'datagram', { terms: 2 }, 2],
  ['E2', 'datagram', { terms: 2, timeouts: 3 }, 7],
  ['E6', 'datagram', { terms: 2 }, 8],
  ['E4b', 'datagram', { terms: 1, writes: 0, crashes: 1 }, 9],
  ['D1', 'datagram', { terms: 1, writes: 0, crashes: 1 }, 9],
  ['R4', 'datagram', { terms: 1, timeouts: 1, writes: 2 }, 12],
  ['E6c', 'datagram', { terms: 2 }, 12],
  ['R7c', 'stream', { terms: 3, timeouts: 3 }, 15],
  ['view-log', 'datagram', { timeouts: 3, writes: 0 }, 12],
];

function report(isAsExpected: boolean, text: string): void {
  console.log(`${isAsExpected ? 'ok     ' : 'DIFFERS'}  ${text}`);
  if (!isAsExpected) process.exitCode = 1;
}

async function compareCounts(): Promise<void> {
  for (const [managers, states, depth] of [
    [3, 288, 10],
    [5, 8832, 16],
  ]) {
    const found = searchTwoPhase(managers);
    const text = `two-phase commit, ${managers} managers: ${found.states} states, depth ${found.depth}`;
    report(found.states === states && found.depth === depth, `${text} (reference: ${states}, ${depth})`);
  }
  for (const [protocol, transport, bounds, states, depth] of COUNTS) {
    const found = await runExploration(storeSubject(unordered(protocol), { options: {}, transport, bounds }), {});
    const text = `${protocol.name}, ${transport}s, ${describeBounds(found.bounds)}: ${found.verdict}, ${found.states} states, depth ${found.depth}`;
    report(
      found.verdict === 'holds' && found.states === states && found.depth === depth,
      `${text} (reference: ${states}, ${depth})`,
    );
  }
}

async function planted(id: string): Promise<ConsensusProtocol> {
  const load = (file: string): Promise<Record<string, ConsensusProtocol>> => import(pathToFileURL(file).href);
  if (id === 'view-log') return (await load(join(projectRoot(), 'examples/your-own-protocol/view-log.js'))).viewLog;
  const mutant = MUTANTS.find((each) => each.id === id);
  if (mutant === undefined) throw new RangeError(`there is no mutant ${id}`);
  const folder = join(BUNDLES, `explore-${id}`);
  await bundleMutant([join(projectRoot(), 'src/algorithms/consensus/raft/raft.ts')], folder, mutant);
  return (await load(join(folder, 'raft.js'))).raft;
}

async function findBugs(): Promise<void> {
  for (const [id, transport, bounds, steps] of BUGS) {
    const found = await runExploration(storeSubject(await planted(id), { options: {}, transport, bounds }), {});
    const what = found.verdict === 'broken' ? found.counterexample.property : found.verdict;
    const text = `${id}: ${what} in ${found.depth} steps, ${found.states} states (reference: ${steps} steps)`;
    report(found.verdict === 'broken' && found.depth <= steps, text);
  }
}

const [part] = process.argv.slice(2);
if (part !== 'bugs') await compareCounts();
if (part !== 'counts') await findBugs();
