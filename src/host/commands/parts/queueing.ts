/** `--queue redis://…`, the same for every command that takes it: others do the work, and this process coordinates. */
import { hostname } from 'node:os';
import { resolve } from 'node:path';
import { CANARY } from '../../../search/hunt/canary.ts';
import { type CampaignWork, campaignId, describePlugins, nameOfPiece } from '../../campaigns/queue/campaign.ts';
import { type CampaignPage, openCampaignPage } from '../../campaigns/queue/campaign-page.ts';
import type { CollectedChunks } from '../../campaigns/queue/collect-results.ts';
import { connectToQueue, type QueueConnection } from '../../campaigns/queue/connection.ts';
import type { BrokenRun, QueuedCampaign } from '../../campaigns/queue/coordinate.ts';
import { parseAddress, type RedisAddress } from '../../campaigns/queue/redis-address.ts';
import type { OutputFolder } from '../../files/output/output-folder.ts';
import { UsageError } from '../../process/usage-error.ts';
import { commandLine, currentBuild } from './command-line.ts';
import { EXIT, type ExitCode, explainFailure } from './exit.ts';
import { last } from './options.ts';
import type { LiveLine } from './progress.ts';

export interface QueueArguments {
  readonly queue?: string | string[];
}

export const QUEUE_OPTION = {
  queue: {
    string: true,
    describe: 'Distribute runs to workers through this Redis URL: redis://[user:password@]host:port',
  },
} as const;

/** Throws a UsageError for what is no address, and for what workers cannot do. `refused`: by option, whether it is given. */
export function readQueue(
  args: QueueArguments,
  refused: Readonly<Record<string, boolean>> = {},
): RedisAddress | undefined {
  const text = last(args.queue);
  if (text === undefined) return undefined;
  const parsed = parseAddress(text);
  if (!parsed.ok) throw new UsageError(`--queue ${parsed.fault}`);
  const [option] = Object.keys(refused).filter((name) => refused[name]);
  if (option !== undefined) throw new UsageError(`--queue cannot be combined with ${option}`);
  return parsed.address;
}

/** Throws a UsageError if no server answers there, or one that cannot hold a queue. */
export async function openQueue(address: RedisAddress): Promise<QueueConnection> {
  try {
    return await connectToQueue(address, (text) => process.stderr.write(`${text}\n`));
  } catch (error) {
    throw explainFailure(error, undefined);
  }
}

export interface CampaignCall {
  readonly connection: QueueConnection;
  /** What people call it. */
  readonly label: string;
  readonly folder: OutputFolder;
  /** Absolute paths. */
  readonly plugins: readonly string[];
  readonly resume: boolean;
  readonly twice?: boolean;
  /** How many runs there are to be; undefined where the time decides. */
  readonly wanted?: number;
  /** What shows a run that broke something. */
  readonly commandOf: (broken: BrokenRun) => string;
  /** What stands on the terminal meanwhile. */
  readonly line: () => LiveLine | undefined;
}

export interface ToldCampaign extends QueuedCampaign {
  /** How many pieces came out the same once more, and which did not. */
  readonly repeats: { same: number; readonly differing: string[] };
  readonly page: CampaignPage;
}

/** Creates a campaign that reports on its page and, if the user has to act, on standard error. */
export function tellCampaign(work: CampaignWork, call: CampaignCall): ToldCampaign {
  const { connection, label, folder, plugins, resume, twice, wanted, commandOf, line } = call;
  const build = currentBuild();
  const id = campaignId(work, { ...build, plugins });
  const about = {
    version: build.version,
    id,
    of: work.of,
    label,
    command: `${commandLine()} --queue ${connection.address}`,
    ...(wanted === undefined ? {} : { wanted }),
  };
  const page = openCampaignPage(folder, about, resume);
  const told = new Set<string>();
  const say = (text: string): void => {
    if (told.has(text)) return;
    told.add(text);
    line()?.end();
    process.stderr.write(`${label}: ${text}\n`);
  };
  // Only on a terminal: a later reader of the log finds the page in the folder.
  if (process.stderr.isTTY) say(`${folder.pathOf('campaign.html')} shows the progress`);
  const begin = performance.now();
  const repeats = { same: 0, differing: [] as string[] };
  return {
    connection,
    id,
    work,
    resume,
    repeats,
    page,
    ...(twice ? { twice } : {}),
    note: { schema: 2, ...build, of: work.of, label, plugins: describePlugins(plugins) },
    owner: `${hostname()}, ${resolve(folder.path)}`,
    onProgress: page.update,
    onBroken(broken) {
      const { property, detail, by } = broken;
      page.found({ property, detail, run: 'run' in by ? `run ${by.run}` : nameOfPiece(by) }, () => commandOf(broken));
    },
    onCrowd({ workers, refusals }) {
      page.update({ workers, refusals });
      const threads = workers.reduce((sum, worker) => sum + worker.threads, 0);
      const plural = (count: number, what: string) => `${count} ${what}${count === 1 ? '' : 's'}`;
      line()?.beside(`${plural(workers.length, 'worker')}, ${plural(threads, 'thread')}`);
      for (const [worker, reason] of Object.entries(refusals)) say(`${worker} cannot join: ${reason}`);
      if (workers.length > 0 || performance.now() - begin < LONELY_MS) return;
      say(`no workers are connected: start one on any machine with npx fivenines worker --queue ${connection.address}`);
    },
    onRepeat({ name, differs }) {
      if (differs === undefined) {
        page.update({ repeated: ++repeats.same });
        return;
      }
      repeats.differing.push(name);
      page.update({ differing: repeats.differing });
      if (repeats.differing.length > 1)
        return say('other runs also gave different results when they were repeated: campaign.html lists them');
      say(`${name} gave different results on ${differs}: it is not deterministic, so the results cannot be trusted`);
    },
  };
}

/** If the work fails, marks the campaign's page as interrupted. */
export async function followed<T>(campaign: ToldCampaign, work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    await campaign.page.end('interrupted').catch(() => {});
    throw error;
  }
}

/** What is odd about a hunt over a queue, on standard error. `verdict`: what it ends with if nothing is. */
export function tellGathered(
  { canary, lost }: CollectedChunks,
  { repeats }: ToldCampaign,
  verdict: ExitCode,
): ExitCode {
  const say = (text: string) => process.stderr.write(`${text}\n`);
  for (const { piece, worker, text } of lost) {
    say(`${nameOfPiece(piece)} is missing: it needs more memory than workers have (${worker}: ${text.split('\n')[0]})`);
  }
  if (canary === false) {
    say(
      `self-test failed: ${CANARY.runs} runs of Raft with a planted bug found no violation. These workers cannot ` +
        'detect bugs, so a hunt without findings is inconclusive',
    );
  }
  if (repeats.differing.length > 0) return EXIT.internal;
  return verdict === EXIT.ok && (canary === false || lost.length > 0) ? EXIT.undecided : verdict;
}

/** No notice about missing workers comes sooner, because the user may be about to start them. */
const LONELY_MS = 5000;
