/** The class of examples/programs/raft under `checkProgram` or as an async node: the CPU time of so many runs, and the peak memory. */
import { timeCommand } from '../time-command.mjs';

const url = (path) => new URL(`../../../${path}`, import.meta.url);

export function run({ asProgram, runs }) {
  const check = asProgram
    ? `checkProgram({ plugin: '${url('examples/programs/raft/adapter.mjs')}', runs: ${runs} })`
    : `checkSystem((await import('${url('examples/async/raft.mjs')}')).raft, { runs: ${runs} })`;
  const script = `import { checkProgram, checkSystem } from '${url('dist/program/testing.js')}'; await ${check};`;
  const { stdout: _, ...used } = timeCommand(['--input-type=module', '-e', script]);
  return { ...used, events: runs };
}
