/** `fivenines worker`: does the work of all campaigns that go through a Redis, until it is told to end. */

import type { CommandModule } from 'yargs';
import { type ServeEvent, serveCampaigns } from '../../host/campaigns/queue/serve-campaigns.ts';
import { currentBuild, installedBuild } from '../../host/commands/parts/command-line.ts';
import { EXIT } from '../../host/commands/parts/exit.ts';
import {
  jobsOption,
  loadNamedPlugins,
  PLUGIN_OPTION,
  type PluginArguments,
  secondsOption,
} from '../../host/commands/parts/options.ts';
import { openQueue, type QueueArguments, readQueue } from '../../host/commands/parts/queueing.ts';
import { warnOfUnusedPlugins } from '../../host/commands/parts/unused-input.ts';
import { UsageError } from '../../host/process/usage-error.ts';
import { interruptSignal } from '../interrupt.ts';

interface WorkerArguments extends PluginArguments, QueueArguments {
  jobs?: string | string[];
  idle?: string | string[];
}

export const workerCommand: CommandModule<object, WorkerArguments> = {
  command: 'worker',
  describe: 'Execute runs for any run, compare or hunt command that uses the same --queue',
  builder: (yargs) =>
    yargs
      .options({
        queue: { string: true, describe: 'Redis URL of the queue: redis://[user:password@]host:port' },
        jobs: { string: true, describe: 'Number of worker threads [all cores]' },
        ...PLUGIN_OPTION,
        idle: { string: true, describe: 'Exit after this long without work, such as 10min [never]' },
      })
      .example('$0 worker --queue redis://queue.example:6379', 'Start one worker on each machine') as never,
  async handler(args) {
    const signal = interruptSignal();
    const build = currentBuild();
    const address = readQueue(args);
    if (address === undefined) {
      throw new UsageError('worker needs the Redis URL of the queue: fivenines worker --queue redis://localhost:6379');
    }
    const threads = jobsOption(args.jobs);
    const idle = secondsOption('idle', args.idle);
    const plugins = await loadNamedPlugins(args);
    await warnOfUnusedPlugins(args, { takesAll: true });
    const connection = await openQueue(address);
    process.stdout.write(
      `Waiting for work on ${connection.address}, with ${threads} thread${threads === 1 ? '' : 's'}\n`,
    );
    const options = { connection, build, installedBuild, plugins, threads, idle, onEvent: tell, signal };
    await serveCampaigns(options).finally(connection.close);
    // If Redis is gone, BullMQ would keep reconnecting forever.
    process.stdout.write('', () => process.exit(signal.aborted ? EXIT.interrupted : EXIT.ok));
  },
};

function tell(event: ServeEvent): void {
  if (event.type === 'trouble') {
    process.stderr.write(`${event.message}\n`);
    return;
  }
  const { label, of } = event.note;
  const name = `the ${of === 'compare' ? 'comparison' : of} ${label}`;
  if (event.type === 'refused') process.stderr.write(`Cannot join ${name}: ${event.reason}\n`);
  else if (event.type === 'joined') process.stdout.write(`Joined ${name}\n`);
  else process.stdout.write(`Done with ${name}: executed ${event.made} of its ${of === 'hunt' ? 'chunks' : 'runs'}\n`);
}
