/** `fivenines eject ALGORITHM FOLDER`: copies an algorithm's sources, so that the user can modify it. */
import { fileURLToPath } from 'node:url';
import type { CommandModule } from 'yargs';
import { oneWord } from '../../host/commands/parts/options.ts';
import { eject } from '../../host/eject/eject.ts';
import { explain } from '../../host/files/input.ts';
import { shellWord } from '../../host/process/command-text.ts';
import { packagePlace } from '../../host/process/package-version.ts';
import { UsageError } from '../../host/process/usage-error.ts';

/** The folders of the algorithms that `fivenines hunt` can test. */
const HUNTED = ['consensus', 'replication', 'state-machine', 'client-library'];

export const ejectCommand: CommandModule<object, { algorithm: string; folder: string }> = {
  command: 'eject <algorithm> <folder>',
  describe: 'Copy the source of a built-in algorithm into a folder, as a plug-in that you can edit',
  builder: (yargs) =>
    yargs
      .positional('algorithm', oneWord('Algorithm name as used in scenarios, such as raft'))
      .positional('folder', oneWord("New or empty folder; the copy gets the folder's name as its algorithm name"))
      .example('$0 eject raft my-raft', 'Copy Raft to edit and fuzz it')
      .example('$0 eject balancing/random my-random', 'Add the kind if the name is ambiguous') as never,
  handler({ algorithm, folder }) {
    const { kind, name, files, packages } = ejected(algorithm, folder);
    const scenario = [`${folder}/scenario.yaml`, '--plugin', `${folder}/index.ts`].map(shellWord).join(' ');
    const hunt = HUNTED.includes(kind.folder) ? `  fivenines hunt ${scenario}\n` : '';
    const needs = packages.length === 0 ? '' : ` It needs ${packages.join(' and ')} from npm.`;
    process.stdout.write(
      `${folder}: ${files.length} files, registered as ${name}.${needs} Edit the code, then run:\n\n` +
        `${hunt}  fivenines run ${scenario}\n  fivenines compare ${scenario}\n`,
    );
  },
};

function ejected(algorithm: string, folder: string) {
  try {
    return eject(algorithm, folder, fileURLToPath(packagePlace('src/algorithms')));
  } catch (error) {
    throw new UsageError('syscall' in (error as object) ? `${folder}: ${explain(error)}` : explain(error));
  }
}
