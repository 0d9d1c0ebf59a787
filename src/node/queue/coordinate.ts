/**
 * A coordinator: hands out the pieces of a campaign and takes their results. It alone knows what is missing and when it is over.
 * Redis may forget, workers may die, and it may be killed itself: what is missing is handed out again, and what was taken lies
 * in the journal of whoever called.
 */
import type { Finding } from '../../hunt/finding.ts';
import { type CampaignNote, type CampaignPiece, type CampaignWork, nameOfPiece, type RunPiece } from './campaign.ts';
import { type Crowd, type Failure, openCampaignStore, type PieceRecord, type Repeat } from './campaign-store.ts';
import { openChunkJobs } from './chunk-jobs.ts';
import { insist, type QueueConnection, QueueUnusable } from './connection.ts';

export interface QueuedCampaign {
  readonly connection: QueueConnection;
  /** `campaignId` of the work. */
  readonly id: string;
  readonly note: CampaignNote;
  readonly work: CampaignWork;
  /** Who coordinates: the same after a restart, and nobody else's name. */
  readonly owner: string;
  /** Whether results and jobs that an earlier call has left in Redis are taken up. */
  readonly resume: boolean;
  /** Have each piece made twice, and compare. */
  readonly twice?: boolean;
  readonly onCrowd: (crowd: Crowd) => void;
  /** A piece was made once more, by chance or because of `twice`. */
  readonly onRepeat: (repeat: Repeat) => void;
  /** Whenever there is more. */
  readonly onProgress: (progress: CampaignProgress) => void;
  readonly onBroken: (broken: BrokenRun) => void;
}

/** Those of earlier calls included. */
export interface CampaignProgress {
  readonly runs: number;
  /** Of hunts: distinct ones. */
  readonly states?: number;
  /** Of hunts: whether the planted mistake was found, once somebody has looked. */
  readonly canary?: boolean;
}

/** A run that broke a property. */
export interface BrokenRun {
  readonly property: string;
  readonly detail: string;
  readonly by: RunPiece | Finding;
}

export interface CampaignPieces<P extends CampaignPiece> {
  /** In the order in which they are to be made, known ones included. Asked as workers need more. */
  readonly pieces: Iterator<P, undefined>;
  /** How many of them are not known; undefined where nobody can tell. */
  readonly missing?: number;
  readonly isKnown: (piece: P) => boolean;
  /** A result, once for each piece, which is known from then on. */
  readonly onResult: (piece: P, record: PieceRecord) => void;
  /** From then on nothing is begun any more, and what is under way comes to its end. */
  readonly isTimeUp?: () => boolean;
  readonly signal?: AbortSignal;
}

export interface Coordinated {
  /** What nobody could make, for want of memory: that says nothing about what is simulated. */
  readonly lost: readonly Failure[];
  readonly interrupted: boolean;
}

const LOOK_EVERY_MS = { min: 50, max: 500 };
const TELL_EVERY_MS = 1000;
/** What Redis has lost is noticed so soon at the latest; where the connection was lost, at once. */
const CHECK_EVERY_MS = 15_000;
/** Of a chunk: a lost one costs little, and handing it out costs nothing beside it. */
const CHUNK_SECONDS = 5;
const CHUNK_PIECES_MAX = 64;
/** For each thread, the one that it works on included: it never waits for the next. */
const CHUNKS_AHEAD = 4;
/** How often a piece that fails is tried, and how many workers it may kill. */
const TRIES = 3;
const KILLS_MAX = 8;
/** Redis may be gone when somebody interrupts. */
const LEAVING_MS = 3000;

export async function coordinate<P extends CampaignPiece>(
  campaign: QueuedCampaign,
  asked: CampaignPieces<P>,
): Promise<Coordinated> {
  const { connection, note, work, owner, twice = false, onCrowd, onRepeat } = campaign;
  const { pieces, missing = Number.POSITIVE_INFINITY, isKnown, onResult, isTimeUp, signal } = asked;
  const { redis } = connection;
  const store = openCampaignStore(redis, campaign.id);
  const jobs = openChunkJobs<P>(connection, store, note.of);
  /** Handed out, by name. */
  const outstanding = new Map<string, P>();
  const unrepeated = new Map<string, P>();
  const chunkOf = new WeakMap<P, number>();
  let chunks = 0;
  const tries = new Map<string, number>();
  const lost: Failure[] = [];
  const made = { pieces: 0, seconds: 0 };
  let threads = 1;
  let isLonely = false;
  let allOut = false;
  let owned = false;
  let finished = false;
  let left = false;

  const handOut = (chunk: readonly P[]): Promise<void> => jobs.add(chunk, twice ? 2 : 1);
  const takeResults = async (): Promise<void> => {
    for (let arrived = await store.arrived(); arrived.length > 0 && !left; arrived = await store.arrived()) {
      for (const { piece, record } of arrived) {
        // Redis may have forgotten that it was taken.
        if (!isKnown(piece as P)) onResult(piece as P, record);
        outstanding.delete(nameOfPiece(piece));
        made.pieces++;
        made.seconds += Number(record.wallSeconds ?? record.seconds ?? 0);
      }
      await store.settle(arrived.map(({ piece }) => piece));
    }
  };
  const giveUp = (failure: Failure): void => {
    const name = nameOfPiece(failure.piece);
    if (failure.reason === 'error') throw new Error(`${name} failed on ${failure.worker}:\n${failure.text}`);
    outstanding.delete(name);
    unrepeated.delete(name);
    lost.push(failure);
  };
  const takeRest = async (): Promise<void> => {
    for (const repeat of await store.repeats()) {
      unrepeated.delete(repeat.name);
      onRepeat(repeat);
    }
    for (const failure of await store.failures()) {
      const name = nameOfPiece(failure.piece);
      if (!outstanding.has(name)) continue;
      tries.set(name, 1 + (tries.get(name) ?? 0));
      // Another machine may have more memory, or a sound disk.
      if (tries.get(name)! < TRIES) await handOut([failure.piece as P]);
      else giveUp(failure);
    }
  };
  /** Small ones as long as nobody knows how long they take, and at the end, so that all machines are done together. */
  const chunkSize = (): number => {
    if (made.pieces === 0) return 1;
    const long = (CHUNK_SECONDS * made.pieces) / Math.max(made.seconds, 1e-3);
    const share = (missing - made.pieces - outstanding.size) / (CHUNKS_AHEAD * threads);
    return Math.max(1, Math.min(Math.floor(long), CHUNK_PIECES_MAX, Math.ceil(share)));
  };
  /** The more work is handed out, the less hurry. */
  const pause = (): number => {
    const ahead = (1000 * made.seconds * outstanding.size) / (Math.max(1, made.pieces) * threads);
    return Math.min(LOOK_EVERY_MS.max, Math.max(LOOK_EVERY_MS.min, ahead / (4 * CHUNKS_AHEAD)));
  };
  const openChunks = (): number => new Set([...outstanding.values()].map((piece) => chunkOf.get(piece))).size;
  const fill = async (): Promise<void> => {
    while (!allOut && openChunks() < CHUNKS_AHEAD * threads) {
      const size = chunkSize();
      const chunk: P[] = [];
      while (chunk.length < size && !allOut) {
        const { value } = pieces.next();
        if (value === undefined) allOut = true;
        else if (!isKnown(value) && !outstanding.has(nameOfPiece(value))) chunk.push(value);
      }
      if (chunk.length === 0) return;
      chunks++;
      for (const piece of chunk) {
        chunkOf.set(piece, chunks);
        outstanding.set(nameOfPiece(piece), piece);
        if (twice) unrepeated.set(nameOfPiece(piece), piece);
      }
      await handOut(chunk);
    }
  };
  /** What is outstanding and in no job, Redis has lost; and a chunk that ends one worker after the other is no chunk to hand on. */
  const check = async (): Promise<void> => {
    const there = await jobs.list();
    await takeResults();
    const covered = new Set<string>();
    for (const { id, pieces: chunk, kills } of there) {
      for (const piece of chunk) covered.add(nameOfPiece(piece));
      if (kills < KILLS_MAX || !(await jobs.remove(id))) continue;
      const text = `${kills} workers died while executing it`;
      for (const piece of chunk) {
        // One of several: each is to have its own chance.
        if (chunk.length > 1) covered.delete(nameOfPiece(piece));
        else if (outstanding.has(nameOfPiece(piece))) giveUp({ piece, reason: 'memory', text, worker: 'several' });
      }
    }
    await store.keepAlive(there.map(({ id }) => id));
    const isMissing = ([name]: [string, P]): boolean => !covered.has(name);
    const gone = [...outstanding].filter(isMissing);
    await store.forget(gone.map(([, piece]) => piece));
    for (const [, piece] of new Map([...gone, ...[...unrepeated].filter(isMissing)])) await handOut([piece]);
  };
  /** Those that are at work may finish. */
  const dropWaiting = async (): Promise<void> => {
    allOut = true;
    for (const piece of await jobs.takeBack()) outstanding.delete(nameOfPiece(piece));
  };
  const tell = async (): Promise<void> => {
    const other = await store.claim(owner);
    if (other !== undefined) throw new QueueUnusable(`this campaign already has a coordinator: ${other}`);
    owned = true;
    await store.announce(note, work);
    const crowd = await store.crowd();
    const present = crowd.workers.reduce((sum, worker) => sum + worker.threads, 0);
    threads = Math.max(1, present);
    isLonely = present === 0;
    onCrowd(crowd);
  };
  const begin = async (): Promise<void> => {
    await tell();
    if (!campaign.resume) {
      await jobs.clear();
      await store.clear();
      return;
    }
    await takeResults();
    for (const { pieces: chunk } of await jobs.list()) {
      for (const piece of chunk) if (!isKnown(piece)) outstanding.set(nameOfPiece(piece), piece);
    }
  };

  let reconnected = false;
  const onReady = (): void => {
    reconnected = true;
  };
  const run = async (): Promise<void> => {
    await insist(begin);
    let told = performance.now();
    let checked = told;
    for (;;) {
      await insist(takeResults);
      await insist(takeRest);
      if (signal?.aborted) return;
      if (isTimeUp?.()) {
        await insist(dropWaiting);
        // Nobody is left who would finish.
        if (isLonely) break;
      }
      await insist(fill);
      if (allOut && outstanding.size === 0 && unrepeated.size === 0) break;
      const now = performance.now();
      if (now - told >= TELL_EVERY_MS) {
        await insist(tell);
        told = now;
      }
      if (reconnected || now - checked >= CHECK_EVERY_MS) {
        reconnected = false;
        await insist(check);
        checked = now;
      }
      await new Promise((resolve) => setTimeout(resolve, pause()));
    }
    finished = true;
  };
  /** What has arrived, and what workers are about, stays for a call that goes on. */
  const leave = async (): Promise<void> => {
    if (!owned) return;
    await store.withdraw();
    if (!finished) return dropWaiting();
    await jobs.clear();
    await store.remove();
  };

  redis.on('ready', onReady);
  try {
    await Promise.race([run(), patienceAfter(signal)]);
    return { lost, interrupted: signal?.aborted === true };
  } finally {
    left = true;
    redis.off('ready', onReady);
    await Promise.race([leave().catch(() => {}), new Promise((resolve) => setTimeout(resolve, LEAVING_MS).unref())]);
  }
}

/** Some time after somebody has interrupted: without Redis nothing ends by itself. */
const patienceAfter = (signal: AbortSignal | undefined): Promise<void> =>
  new Promise((resolve) => {
    const wait = (): unknown => setTimeout(resolve, LEAVING_MS).unref();
    if (signal?.aborted) wait();
    else signal?.addEventListener('abort', wait, { once: true });
  });
