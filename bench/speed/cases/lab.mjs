/** The time until a lab shows its first chart, and its ratio to the time until the playground shows its first picture; or the delay of typing. */
import { fileURLToPath } from 'node:url';
import { run as runPlayground } from './playground.mjs';

export async function run({ file, typing }) {
  const scenario = fileURLToPath(new URL(`../../../scenarios/labs/${file}`, import.meta.url));
  if (typing) return runPlayground({ subject: 'typing', scenario });
  const playground = await runPlayground({ subject: 'first picture' });
  const { seconds } = await runPlayground({ subject: 'first chart', scenario });
  return { seconds, ratio: seconds / playground.seconds };
}
