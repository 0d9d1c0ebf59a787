/** `fivenines hunt FILE`: fuzzing of fault schedules. Checks every run and shrinks the failures. */

import type { CommandModule } from 'yargs';
import { EXIT } from '../../host/commands/parts/exit.ts';
import { last, loadNamedPlugins, oneWord } from '../../host/commands/parts/options.ts';
import { reportProblems, reportWarnings } from '../../host/commands/parts/report-problems.ts';
import { useOfRuns, warnOfUnusedPlugins } from '../../host/commands/parts/unused-input.ts';
import { loadScenario } from '../../host/files/load-scenario.ts';
import { usedPlugins } from '../../host/plugins/plugin-files.ts';
import { NO_MESSAGES } from '../../search/hunt/discover-message-kinds.ts';
import { chosenSystem } from '../../search/protocols/registry.ts';
import { HUNT_OPTIONS, type HuntArguments, readHuntRequest } from '../hunt/hunt-arguments.ts';
import { huntSystem } from '../hunt/hunt-system.ts';
import { runHunt } from '../hunt/run-hunt.ts';
import { spaceOf } from '../hunt/space-of.ts';
import { checkRestrictions, readRestrictions } from '../hunt-restrictions.ts';

export const huntCommand: CommandModule<object, HuntArguments> = {
  command: 'hunt <file>',
  describe: 'Find protocol bugs by fuzzing of fault schedules, and shrink each failure',
  builder: (yargs) =>
    yargs
      .positional(
        'file',
        oneWord(
          'Scenario file. It selects what is tested: a replication protocol with its state machine and client library, a failure detector, a leader election, or the protocol definition of a plug-in. Options that the file sets stay fixed, and the others vary between runs',
        ),
      )
      .options(HUNT_OPTIONS)
      .example('$0 hunt scenarios/hunt/raft.yaml --time 10min', 'Fuzz Raft for ten minutes')
      .example(
        '$0 hunt scenarios/hunt/raft.yaml --plugin ./my-raft.js --protocol my-raft --stop-after 1',
        'Fuzz your own protocol until the first bug',
      ) as never,
  handler: hunt,
};

async function hunt(args: HuntArguments): Promise<void> {
  const request = readHuntRequest(args);
  const plugins = await loadNamedPlugins(args);
  // Hashed now, because the files may be edited during the hunt.
  const used = usedPlugins(args.plugin);
  const loaded = loadScenario(args.file, {});
  if (!loaded.ok) {
    reportProblems(loaded);
    process.exitCode = EXIT.usage;
    return;
  }
  reportWarnings(loaded.warnings);
  const system = chosenSystem(loaded.scenario.services, last(args.protocol));
  if (system !== undefined) {
    await warnOfUnusedPlugins(args, { named: system.name });
    process.exitCode = await huntSystem(system, { ...request, args, plugins, scenario: loaded.scenario });
    return;
  }
  const scenario = loaded.scenario.name;
  const known = { ...spaceOf(loaded.scenario, args), ...readRestrictions(args) };
  const warning = checkRestrictions({ ...known, ...NO_MESSAGES }, args);
  if (warning !== undefined) process.stderr.write(`warning: ${warning}\n`);
  const { scenarios, named } = useOfRuns([{ ...loaded, scenario: { ...loaded.scenario, faults: [] } }]);
  // A hunt of one algorithm has all that it takes from the file in its space.
  const use =
    known.scenario === undefined ? ({ hunt: 'algorithm' } as const) : ({ hunt: 'scenario', scenarios } as const);
  await warnOfUnusedPlugins(args, { ...use, named: [known, named] });
  process.exitCode = await runHunt({ ...request, args, scenario, known, plugins, used });
}
