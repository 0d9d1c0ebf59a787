/** SimPy (Debian: python3-simpy3) on the same workloads, by `python3`; undefined where it is not installed. */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

/** Debian's package serves only Debian's interpreter, which need not be the first on the PATH. */
const PYTHON =
  ['python3', '/usr/bin/python3'].find((name) => spawnSync(name, ['-c', 'import simpy']).status === 0) ?? 'python3';

const python = (...parameters) => spawnSync(PYTHON, parameters, { encoding: 'utf8', maxBuffer: 1 << 20 });

/** What Python says of its SimPy. */
export function simpyVersion() {
  const { status, stdout } = python(
    '-c',
    'import simpy, platform; print(simpy.__version__, platform.python_version())',
  );
  if (status !== 0) return undefined;
  const [simpy, own] = stdout.trim().split(' ');
  return `SimPy ${simpy} on Python ${own}`;
}

/** Runs a script `times` times in one process. Returns the numbers that each run has printed; the first is its seconds. */
export function runScript(script, values, times) {
  const file = fileURLToPath(new URL(`../simpy/${script}`, import.meta.url));
  const program = `import gc, runpy\nfor _ in range(${times}): gc.collect(); runpy.run_path(${JSON.stringify(file)})`;
  const { status, stdout, stderr } = python('-c', program, ...values.map(String));
  if (status !== 0) throw new Error(stderr);
  return stdout
    .trim()
    .split('\n')
    .map((line) => line.split(' ').map(Number));
}

/** `events`: how many the script simulates. */
export function run({ script, values, events }) {
  const [[seconds]] = runScript(script, values, 1);
  return { seconds, events };
}
