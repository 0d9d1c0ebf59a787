/**
 * A worker: looks for campaigns that it can help with, and makes their chunks until it is told to end. Locks are BullMQ's, which
 * gives the chunks of those who die to others.
 */
import { hostname } from 'node:os';
import { type Build, describeBuild, isSameBuild } from '../build.ts';
import { OutOfMemory } from '../memory.ts';
import { codeDigests } from '../plugins/plugin-files.ts';
import { type CampaignNote, type CampaignPiece, campaignId } from './campaign.ts';
import { type CampaignStore, listCampaigns, openCampaignStore, QUEUE } from './campaign-store.ts';
import { insist, type QueueConnection, type Worker } from './connection.ts';
import { openTaskRunner, type TaskRunner } from './task-runner.ts';

export interface ServeOptions {
  readonly connection: QueueConnection;
  /** The build that this process started with. */
  readonly build: Build;
  /** The build on disk, which new threads load. */
  readonly installedBuild: () => Build;
  /** Absolute paths of modules that may be asked for. */
  readonly plugins: readonly string[];
  readonly threads: number;
  /** Seconds without work after which to end; default: never. */
  readonly idle?: number;
  readonly onEvent: (event: ServeEvent) => void;
  /** Aborting it gives back what is not finished. */
  readonly signal: AbortSignal;
}

export type ServeEvent =
  | { readonly type: 'joined' | 'left'; readonly id: string; readonly note: CampaignNote; readonly made: number }
  | { readonly type: 'refused'; readonly id: string; readonly note: CampaignNote; readonly reason: string }
  /** Something that Redis or BullMQ said and that does not keep it from going on. */
  | { readonly type: 'trouble'; readonly message: string };

/** What a job of the queue carries. */
export interface ChunkJob {
  readonly pieces: readonly CampaignPiece[];
}

const LOOK_EVERY_MS = 500;
/** A worker that is silent for so long has lost its chunk: BullMQ renews twice as often. Whoever still works on it does no harm. */
const LOCK_MS = 6000;
/** Kills are no failures, however many there are: the coordinator decides. */
const STALLS_MAX = 1_000_000;

interface Joined {
  readonly note: CampaignNote;
  readonly store: CampaignStore;
  readonly maker: TaskRunner;
  /** Pieces. */
  made: number;
}

/** Answers how many pieces it made. */
export async function serveCampaigns(options: ServeOptions): Promise<number> {
  const { connection, build, plugins, threads, idle = Number.POSITIVE_INFINITY, onEvent, signal } = options;
  const { redis, bullmq } = connection;
  const self = { name: `${hostname()}, process ${process.pid}`, threads };
  const joined = new Map<string, Joined & { readonly worker: Worker<ChunkJob, void> }>();
  /** What they still work on they finish, while others begin. */
  const leaving = new Set<Promise<void>>();
  const refused = new Set<string>();
  const slots = createSlots(threads);
  let occasions = 0;
  let made = 0;
  let busy = 0;
  let lastBusy = performance.now();

  const join = async (id: string): Promise<void> => {
    const store = openCampaignStore(redis, id);
    const note = await store.note();
    if (note === undefined) return;
    const refuse = async (reason: string): Promise<void> => {
      refused.add(id);
      onEvent({ type: 'refused', id, note, reason });
      await store.refuse(self.name, reason);
    };
    const mismatch = buildMismatch(note, options);
    if (mismatch !== undefined) return refuse(mismatch);
    const found = findPlugins(note, plugins);
    if (!found.ok) return refuse(found.reason);
    const work = await store.work();
    if (work === undefined) return;
    if (campaignId(work, { ...build, plugins: found.files }) !== id) {
      return refuse('the campaign id differs on this worker: check that it runs the same build of fivenines');
    }
    const maker = openTaskRunner(work, { threads, plugins: found.files });
    const campaign: Joined = { note, store, maker, made: 0 };
    joined.set(id, Object.assign(campaign, { worker: openWorker(campaign) }));
    onEvent({ type: 'joined', id, note, made: 0 });
  };

  const openWorker = (campaign: Joined): Worker<ChunkJob, void> => {
    const { store } = campaign;
    const worker = new bullmq.Worker<ChunkJob, void>(
      QUEUE,
      async (job, token) => {
        busy++;
        const release = await slots.take();
        const occasion = `${self.name}, chunk ${++occasions}`;
        try {
          const told: Promise<void>[] = [];
          // The thread need not wait for Redis; what went wrong is looked at once all is made.
          const meanwhile = (telling: Promise<void>): void => {
            telling.catch(() => {});
            told.push(telling);
          };
          meanwhile(store.keepAlive([job.id!]));
          for (const piece of job.data.pieces) {
            const tell = await makePiece(piece, campaign, occasion);
            if (tell === undefined) {
              await Promise.all(told);
              await job.moveToWait(token);
              throw new bullmq.WaitingError();
            }
            campaign.made++;
            made++;
            meanwhile(insist(tell));
          }
          await Promise.all(told);
        } finally {
          release();
          busy--;
          lastBusy = performance.now();
        }
      },
      {
        connection: redis,
        prefix: store.prefix,
        concurrency: threads,
        lockDuration: LOCK_MS,
        stalledInterval: LOCK_MS / 2,
        maxStalledCount: STALLS_MAX,
        runRetryDelay: LOOK_EVERY_MS,
      },
    );
    // Lost connections come back, and so do chunks that were taken away meanwhile: their results are welcome all the same.
    worker.on('error', ({ message }) => {
      if (!/lock|Missing key|ECONN|EPIPE|Connection is closed|UNBLOCKED/i.test(message))
        onEvent({ type: 'trouble', message });
    });
    return worker;
  };

  /** Answers what tells the coordinator what became of it; undefined if it was stopped before its end. */
  const makePiece = async (
    piece: CampaignPiece,
    { store, maker }: Joined,
    occasion: string,
  ): Promise<(() => Promise<void>) | undefined> => {
    if (signal.aborted) return undefined;
    try {
      const record = await maker.make(piece);
      return record && (() => store.deliver(piece, record, occasion));
    } catch (error) {
      if (signal.aborted) return undefined;
      const reason = error instanceof OutOfMemory ? 'memory' : 'error';
      const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
      return () => store.fail({ piece, reason, text, worker: self.name });
    }
  };

  const leave = (id: string): void => {
    const campaign = joined.get(id)!;
    const { maker, worker, note, store } = campaign;
    joined.delete(id);
    if (signal.aborted) maker.stop();
    const left = worker
      .close()
      .then(maker.close)
      // BullMQ may have written something after the coordinator had cleared up.
      .then(() => store.keepAlive())
      .then(() => {
        onEvent({ type: 'left', id, note, made: campaign.made });
        leaving.delete(left);
      });
    leaving.add(left);
  };

  const look = async (): Promise<void> => {
    const there = new Set(await listCampaigns(redis));
    // Should somebody call once more, they are to be told once more.
    for (const id of refused) if (!there.has(id)) refused.delete(id);
    for (const id of there) if (!joined.has(id) && !refused.has(id)) await join(id);
    for (const [id, { store }] of joined) {
      if (!there.has(id)) leave(id);
      else {
        await store.appear(self);
        await store.keepAlive();
      }
    }
  };

  const aborted = new Promise<void>((resolve) => {
    if (signal.aborted) resolve();
    signal.addEventListener('abort', () => resolve(), { once: true });
  });
  let looking: Promise<void> | undefined;
  while (!signal.aborted) {
    // While Redis is gone, it waits for it; but not longer than for work.
    looking ??= insist(look).finally(() => {
      looking = undefined;
    });
    const pause = new Promise<void>((resolve) => setTimeout(resolve, LOOK_EVERY_MS));
    await Promise.race([looking.then(() => pause), pause, aborted]);
    if (busy > 0) lastBusy = performance.now();
    if (performance.now() - lastBusy >= idle * 1000) break;
  }
  for (const id of joined.keys()) leave(id);
  await Promise.race([Promise.all(leaving), new Promise((resolve) => setTimeout(resolve, LEAVING_MS).unref())]);
  return made;
}

/** Redis may be gone, and a run may never end. What was under way returns to the queue by itself then. */
const LEAVING_MS = 5000;

/** Why this worker's results could differ from the coordinator's; undefined if they cannot. */
function buildMismatch(note: CampaignNote, { build, installedBuild }: ServeOptions): string | undefined {
  const installed = installedBuild();
  if (!isSameBuild(installed, build)) {
    return `this worker started as ${describeBuild(build)}, and ${describeBuild(installed)} is installed now: restart it`;
  }
  return isSameBuild(note, build) ? undefined : `it needs ${describeBuild(note)}, and this is ${describeBuild(build)}`;
}

type FoundPlugins =
  | { readonly ok: true; readonly files: readonly string[] }
  | { readonly ok: false; readonly reason: string };

/** Which of one's own modules a campaign asks for, in its order. Code never comes over the queue. */
function findPlugins({ plugins }: CampaignNote, own: readonly string[]): FoundPlugins {
  const files: string[] = [];
  for (const { name, code } of plugins) {
    const file = own.find((each) => codeDigests([each]).join(' ') === code);
    if (file === undefined) {
      return {
        ok: false,
        reason: `it needs the same version of the plug-in ${name} as the coordinator: start a worker with --plugin ${name}`,
      };
    }
    files.push(file);
  }
  return { ok: true, files };
}

/** Several campaigns may want all threads at once. */
function createSlots(count: number) {
  const waiting: (() => void)[] = [];
  let free = count;
  const release = (): void => {
    const next = waiting.shift();
    if (next === undefined) free++;
    else next();
  };
  return {
    /** Answers what gives it back. */
    async take(): Promise<() => void> {
      if (free > 0) free--;
      else await new Promise<void>((resolve) => waiting.push(resolve));
      return release;
    },
  };
}
