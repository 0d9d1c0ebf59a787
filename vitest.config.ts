import { availableParallelism } from 'node:os';
import { dirname, join, relative, resolve } from 'node:path';
import { defineConfig, type Plugin, type TestProjectInlineConfiguration } from 'vitest/config';
import { affectedTests } from './test/affected-tests.ts';
import { BudgetReporter } from './test/budget/budget-reporter.ts';
import { HeaviestFirst } from './test/budget/heaviest-first.ts';
import { V8_FLAGS } from './test/v8-flags.ts';

/**
 * Tests that change what the others in their process would see: they register algorithms, watch functions of Node, or plug
 * something in. All others share their processes, since loading the modules anew takes longer than most tests.
 */
const ALONE = [
  'simulation/records/start-run',
  'cli/{exit,tell-journal}',
  'search/hunt/{run-plan,general-space}',
  'host/{plugins,campaigns/threads}/**/*',
  'programs/{hunt,known-crashes,published-ports,service,sparse-runs,transactions}',
  'bench/oracles',
  'engine/measure/meter',
  'service-kinds/{known-load,membership/hunt}',
  // Its endless loop of promises takes four times as long after other tests, at full breadth.
  'programs/async-node',
  // It enables the debugger.
  'programs/async-node-code',
  // They load async nodes, and the first registers them.
  'search/protocols/{timed-state,brief-trace}',
  'testing/check/drive-system',
  'engine/service-runtime/{broken-algorithms,service-kind}',
  'service-kinds/custom/{simulated-system,defined-store}',
  'service-kinds/pool/caller/{conformance,in-a-pool}',
  'service-kinds/safeguards/*',
  'testing/conformance',
  'scenario/learning-warnings',
  // Its draws depend on what is registered.
  'bench/combinations/{combinations,tolerance}',
  'bench/reports',
  'algorithms/one-function/one-function',
  'playground/{lab-claims,own-properties}',
  'simulation/shortcuts/incidents/planted-state',
];

const ROOT = import.meta.dirname;
const [SRC, DIST] = ['src', 'dist'].map((name) => join(ROOT, name));

/**
 * What tests import from src/, Node itself loads from dist/. In vitest's own modules every use of an import is a call of a getter,
 * and simulations take several times as long. Source maps lead stack traces and breakpoints back to src/.
 */
const compiled: Plugin = {
  name: 'compiled',
  enforce: 'pre',
  resolveId(source, importer) {
    if (importer === undefined || !source.startsWith('.') || source.endsWith('.mjs')) return undefined;
    const name = relative(SRC, resolve(dirname(importer), source));
    // The page is compiled for browsers only.
    if (name.startsWith('..') || name.startsWith(join('playground', 'page'))) return undefined;
    return join(DIST, name.replace(/\.ts$/, '.js'));
  },
};

const shared = {
  pool: 'forks',
  execArgv: [...V8_FLAGS],
  // Block coverage would stay on after a `checkSystem`, and slow down the simulations of later files.
  env: { FIVENINES_COVERAGE: 'off' },
  setupFiles: ['test/budget/measure-file.ts', 'test/register-kinds.ts'],
  testTimeout: 900_000,
  hookTimeout: 900_000,
  // The default of one second depends on the machine's load.
  expect: { poll: { timeout: 600_000 } },
  server: { deps: { external: [/\/dist\/.*\.js$/] } },
};

const project = (test: TestProjectInlineConfiguration['test']) => ({
  plugins: [compiled],
  test: { ...shared, ...test },
});

/** `--mode quick` and `--mode system` each select one suite. In any other mode every file can be run; `full` also widens the sweeps. */
function projectsOf(mode: string) {
  // Test processes inherit it. An npm script cannot set a variable in every shell.
  if (mode === 'full') process.env.FULL_TESTS = '1';
  const endings = mode === 'system' ? ['.system.test.ts'] : ['.system.test.ts', '.test.ts'];
  const filesOf = (names: string[]) => names.flatMap((name) => endings.map((ending) => `test/${name}${ending}`));
  const exclude = mode === 'quick' ? ['**/*.system.test.ts'] : [];
  return [
    project({ name: 'alone', include: filesOf(ALONE), exclude }),
    project({
      name: 'together',
      include: filesOf(['**/*']),
      exclude: [...filesOf(ALONE), ...exclude],
      isolate: false,
      setupFiles: ['test/budget/measure-file.ts', 'test/guard-registries.ts'],
    }),
  ];
}

export default defineConfig(({ mode }) => ({
  // A rerun builds first, and that must not start another one.
  server: { watch: { ignored: [`${DIST}/**`] } },
  test: {
    // System tests often wait for processes, browsers and disks. Quick tests do not, and each process has to warm up.
    maxWorkers: availableParallelism() + (mode === 'quick' ? 0 : 1),
    // The long suites show their progress. A run at full breadth has no budget.
    reporters: [mode === 'quick' ? 'minimal' : 'default', ...(mode === 'full' ? [] : [new BudgetReporter()])],
    globalSetup: 'test/prepare.ts',
    watchTriggerPatterns: [
      {
        pattern: /\/src\//,
        testsToRun: (file) => (resolve(file).startsWith(SRC) ? affectedTests(ROOT, resolve(file)) : undefined),
      },
    ],
    coverage: {
      provider: 'custom',
      customProviderModule: 'test/coverage-provider.ts',
      include: ['dist/**/*.js'],
      exclude: ['dist/program/**'],
      reporter: ['text-summary', 'html'],
    },
    sequence: { sequencer: HeaviestFirst },
    projects: projectsOf(mode),
  },
}));
