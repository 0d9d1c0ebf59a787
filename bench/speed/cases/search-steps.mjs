/** The time of the steps of a search, after a quarter as many runs have warmed it up. Without `example`, it searches the async Raft. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT } from '../baseline.mjs';
import { compileExample } from '../compile-example.mjs';
import { seconds } from '../seconds.mjs';

export async function run({ root = ROOT, example, exported, runs }) {
  const urlOf = (path) => pathToFileURL(join(root, path));
  const load = (path) => import(urlOf(path).href);
  // A node must come from the same copy of the library as the search, since they share symbols. The example imports the bundle.
  const asyncRaft = async () => ({
    ...(await load('examples/async/raft.mjs')).raft,
    create: await (await load('dist/testing/index.js')).asyncNode(urlOf('examples/async/raft-node.mjs')),
  });
  const folder = mkdtempSync(join(tmpdir(), 'fivenines-bench-'));
  try {
    const system = example
      ? (await import(await compileExample(root, example, folder, 'dist/index.js')))[exported]()
      : await asyncRaft();
    const { ChunkSearch } = await load('dist/search/protocols/search/search-chunk.js');
    const search = new ChunkSearch(system, { seed: 1 }, 0);
    const advance = (count) => {
      for (let i = 0; i < count; i++) search.advance();
    };
    advance(runs / 4);
    const before = search.result().tried.steps;
    const taken = seconds(() => advance(runs));
    return { seconds: taken, events: search.result().tried.steps - before, runs };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
