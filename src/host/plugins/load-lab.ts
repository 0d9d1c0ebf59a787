/** Loads a protocol lab: one that ships with fivenines, by its name, or a teacher's file. Like a plug-in, the file is code. */
import { existsSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { nameHint } from '../../core/nearest-name.ts';
import { validLab } from '../../search/protocols/lab/protocol-lab.ts';
import type { LoadedLab } from '../files/bundle-lab.ts';
import { shellWord } from '../process/command-text.ts';
import { packagePlace } from '../process/package-version.ts';
import { explainPlugin, importModule } from './load-plugins.ts';
import { PluginFailure } from './plugin-failure.ts';

/** The files of `examples/labs/`, in the order of the menu. */
export const SHIPPED_LABS: readonly string[] = ['raft-vote', 'raft-commit', 'paxos-value', 'quorums'];

const CODE = /\.m?[jt]s$/;

/** Whether a word of the command line names a protocol lab, and no scenario. */
export const namesLab = (word: string): boolean =>
  CODE.test(word) || (SHIPPED_LABS.includes(word) && !existsSync(word));

/** Rejects with a PluginFailure, which says where and why. */
export async function loadLab(word: string): Promise<LoadedLab> {
  const isShipped = SHIPPED_LABS.includes(word);
  if (!isShipped && !CODE.test(word))
    throw new PluginFailure(
      `${word} is no protocol lab: ${nameHint(word, SHIPPED_LABS, 'name the .js or .ts file of one, or one of')}`,
    );
  const file = isShipped ? fileURLToPath(packagePlace(`examples/labs/${word}.ts`)) : resolve(word);
  try {
    const { default: exported } = await importModule(file);
    if (typeof exported !== 'object')
      throw new TypeError('this is no protocol lab: its default export must be defineLab({…})');
    return { lab: validLab(exported), file, argument: isShipped ? word : shellWord(basename(file)) };
  } catch (error) {
    throw new PluginFailure(explainPlugin(file, error), { cause: error });
  }
}
