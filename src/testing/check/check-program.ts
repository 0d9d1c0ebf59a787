/** A hunt of your own program as a test. It runs in the calling thread. */

import { programKind } from '../../kinds/program/kind.ts';
import { isProgram, type ProgramSpec } from '../../kinds/program/program-spec.ts';
import type { Violation } from '../../measure/result.ts';
import { loadPlugins } from '../../node/plugins/load-plugins.ts';
import { pluginPath } from '../../programs/plugin-path.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';

export interface ProgramCheckOptions {
  /** The plug-in that registers the program: a URL, or a path relative to the working directory. */
  readonly plugin: string | URL;
  /** Its name. Default: the first that the plug-in registers. */
  readonly program?: string;
  /** Values for the adapter's options, written as in a scenario file: `{ heartbeat: '50ms' }`. */
  readonly options?: Readonly<Record<string, string | number | boolean>>;
  /** Default: 3. */
  readonly nodes?: number;
  /** Default: 100. */
  readonly runs?: number;
  /** Default: 1. */
  readonly seed?: number;
  /** Also inject lost fsyncs, bit rot and disk wipes. Default: false. */
  readonly beyond?: boolean;
}

/** A program has violated a property. The message has the shrunk run's trace. */
export class BrokenProgram extends Error {
  override readonly name = 'BrokenProgram';
  readonly violation: Violation;
  /** A scenario file that `fivenines run --plugin` replays. */
  readonly scenario: string;

  constructor(violation: Violation, trace: string, scenario: string) {
    super(`${violation.property}: ${violation.detail}\n\n${trace}`);
    this.violation = violation;
    this.scenario = scenario;
  }
}

/** Rejects with a `BrokenProgram` at the first violation, after shrinking it. The same options always give the same runs. */
export async function checkProgram(options: ProgramCheckOptions): Promise<void> {
  const { plugin, runs = 100, seed = 1, beyond = false } = options;
  if (!(Number.isInteger(runs) && runs > 0)) throw new RangeError(`runs must be a whole number above 0, not ${runs}`);
  const file = pluginPath(plugin);
  await loadPlugins([file]);
  const [{ loadedPrograms }, { huntProgram }, { performProgramTask }, { findingScenario }] = await Promise.all([
    import('../../programs/load-program.ts'),
    import('../../programs/hunt/hunt-program.ts'),
    import('../../programs/hunt/program-tasks.ts'),
    import('../../programs/hunt/explain-finding.ts'),
  ]);
  const program = options.program ?? [...loadedPrograms.values()].find((each) => each.plugin === file)?.adapter.name;
  if (program === undefined) throw new RangeError(`${file} registers no program`);
  const { space, findings } = await huntProgram({
    ...{ service: serviceOf(program, options), seed, beyond, runs, stopAfter: 1, jobs: 1 },
    async perform(task) {
      // The test runner gets a turn, for its messages and its timeout.
      await new Promise((resume) => setImmediate(resume));
      return performProgramTask(task, { stopped: () => false });
    },
  });
  const [finding] = findings.values();
  if (finding !== undefined)
    throw new BrokenProgram(finding.violation, finding.trace, findingScenario(space, finding, 'Found by checkProgram'));
}

function serviceOf(program: string, { options = {}, nodes = 3 }: ProgramCheckOptions): ProgramSpec {
  const services = { app: { kind: programKind.name, program: { [program]: options } } };
  const text = JSON.stringify({ name: program, duration: '1s', topology: { nodes }, services });
  const parsed = parseScenario({ name: 'checkProgram', text, sha256: '' });
  if (!parsed.ok) throw new RangeError(parsed.problems.map(({ message }) => message).join('; '));
  return parsed.scenario.services.filter(isProgram)[0];
}
