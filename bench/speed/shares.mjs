/**
 * `npm run bench -- shares`: profiles some of the cases of `npm run bench -- speed`, and writes into docs/design/performance.md which part
 * of the simulator has which share of the CPU time that the run loop takes. Takes some minutes; another process on the same
 * machine changes the speed and hardly the shares.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const HERE = new URL('.', import.meta.url);
const PAGE = new URL('../../docs/design/performance.md', HERE);
const BEGIN = '<!-- shares:begin -->';
const END = '<!-- shares:end -->';

const scenario = { file: 'scenarios/five-nines.yaml', duration: 20_000, skip: false };
const pool = { subject: 'fivenines', load: 0.9 };
const CASES = [
  ['heartbeats, datagrams', 'heartbeats', { subject: 'fivenines, datagrams', duration: 3600e6 }],
  ['heartbeats, streams', 'heartbeats', { subject: 'fivenines, streams', duration: 3600e6 }],
  ['M/M/1', 'mm1', { subject: 'fivenines', customers: 1e6 }],
  ['Raft, 3 nodes, window 1', 'raft', { nodes: 3, window: 1, commits: 3e5 }],
  ['five-nines, event by event', 'scenario', scenario],
  ['node-years, skipping idle time', 'years', { file: 'scenarios/node-years.yaml', years: 16 }],
  ['100,000 nodes', 'scale', { nodes: 1e5, events: 8e6 }],
  ['100 servers, power of two', 'pool', { ...pool, servers: 100, requests: 1e6 }],
  ['10,000 servers, power of two', 'pool', { ...pool, servers: 1e4, requests: 1e6 }],
];

/** The first that the path of a module fits. */
const PARTS = [
  ['queue', /\/kernel\/(event-(queue|heap)|far-events)/],
  ['run loop, fingerprint', /\/kernel\//],
  ['random draws, ln', /\/core\/(random|maths|distributions)\//],
  ['network', /\/cluster\/network\//],
  ['machines', /\/cluster\//],
  ['algorithms', /\/algorithms\//],
  ['services, clients, observers', /\/dist\//],
];
const GARBAGE = 'garbage';
const COLUMNS = [...PARTS.map(([name]) => name), GARBAGE];

function profile(name, parameters) {
  const folder = mkdtempSync(join(tmpdir(), 'fivenines-shares-'));
  try {
    const json = JSON.stringify({ warm: false, repeats: 1, ...parameters });
    const runCase = fileURLToPath(new URL('run-case.mjs', HERE));
    execFileSync(process.execPath, ['--expose-gc', '--cpu-prof', `--cpu-prof-dir=${folder}`, runCase, name, json]);
    return JSON.parse(readFileSync(join(folder, readdirSync(folder)[0]), 'utf8'));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Microseconds by part, of what was called from the run loop; garbage counts for whoever was interrupted. */
function timesOf({ nodes, samples, timeDeltas }) {
  const partOf = new Map();
  const visit = (node, called) => {
    const { functionName, url } = node.callFrame;
    const inside = called || (functionName === 'run' && url.endsWith('/kernel/kernel.js'));
    partOf.set(node.id, inside ? PARTS.find(([, path]) => path.test(url))?.[0] : undefined);
    for (const child of node.children ?? []) visit(byId.get(child), inside);
  };
  const byId = new Map(nodes.map((node) => [node.id, node]));
  visit(nodes[0], false);
  const times = new Map(COLUMNS.map((name) => [name, 0]));
  let inside = false;
  samples.forEach((id, i) => {
    const collects = byId.get(id).callFrame.functionName === '(garbage collector)';
    const part = collects && inside ? GARBAGE : partOf.get(id);
    if (!collects) inside = part !== undefined;
    if (part !== undefined) times.set(part, times.get(part) + timeDeltas[i]);
  });
  return times;
}

const lines = CASES.map(([label, name, parameters]) => {
  const times = timesOf(profile(name, parameters));
  const total = [...times.values()].reduce((sum, time) => sum + time, 0);
  const shares = COLUMNS.map((part) => Math.round((100 * times.get(part)) / total));
  const line = `| ${label} | ${shares.map((share) => (share === 0 ? '–' : `${share} %`)).join(' | ')} |`;
  console.log(line);
  return line;
});
const table = [`| | ${COLUMNS.join(' | ')} |`, `|${' --- |'.repeat(COLUMNS.length + 1)}`, ...lines].join('\n');
const text = readFileSync(PAGE, 'utf8');
const [from, to] = [text.indexOf(BEGIN), text.indexOf(END)];
if (from < 0 || to < from) throw new Error(`docs/design/performance.md lacks ${BEGIN} or ${END}`);
writeFileSync(PAGE, `${text.slice(0, from)}${BEGIN}\n${table}\n${text.slice(to)}`);
