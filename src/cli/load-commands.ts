/**
 * Loads the commands that a command line may mean. Each imports hundreds of modules, which take longer to load than
 * most commands take to run, so only those named on the command line are loaded. If none is named, all are loaded, to
 * list them or suggest the nearest.
 */
import type { CommandModule } from 'yargs';

const COMMANDS = {
  init: async () => (await import('./commands/init.ts')).initCommand,
  run: async () => (await import('./commands/run.ts')).runCommand,
  compare: async () => (await import('./commands/compare.ts')).compareCommand,
  report: async () => (await import('./commands/report.ts')).reportCommand,
  hunt: async () => (await import('./commands/hunt.ts')).huntCommand,
  explore: async () => (await import('./commands/explore.ts')).exploreCommand,
  maelstrom: async () => (await import('./commands/maelstrom.ts')).maelstromCommand,
  go: async () => (await import('./commands/go.ts')).goCommand,
  play: async () => (await import('./commands/play.ts')).playCommand,
  grade: async () => (await import('./commands/grade.ts')).gradeCommand,
  merge: async () => (await import('./commands/merge.ts')).mergeCommand,
  worker: async () => (await import('./commands/worker.ts')).workerCommand,
  linearizable: async () => (await import('./commands/linearizable.ts')).linearizableCommand,
  isolation: async () => (await import('./commands/isolation.ts')).isolationCommand,
  validate: async () => (await import('./commands/validate.ts')).validateCommand,
  load: async () => (await import('./commands/load.ts')).loadCommand,
  list: async () => (await import('./commands/list.ts')).listCommand,
  eject: async () => (await import('./commands/eject.ts')).ejectCommand,
  schema: async () => (await import('./commands/schema.ts')).schemaCommand,
} as const;

export const COMMAND_NAMES: readonly string[] = Object.keys(COMMANDS);

/** These commands read no scenario. */
const WITHOUT_SERVICES: readonly string[] = ['linearizable', 'isolation', 'maelstrom', 'grade'];

export async function loadCommands(words: readonly string[]): Promise<CommandModule[]> {
  const all = Object.entries(COMMANDS);
  const meant = all.filter(([name]) => words.includes(name));
  if (meant.length !== 1 || !WITHOUT_SERVICES.includes(meant[0][0])) await import('../service-kinds/registry.ts');
  return Promise.all((meant.length > 0 ? meant : all).map(([, load]) => load() as Promise<CommandModule>));
}
