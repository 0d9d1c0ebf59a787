/** Releases without surge: the servers that are on are restarted, `batch` at a time, with a pause between the batches. */
import { type Kernel, PRIORITY } from '../../../kernel/kernel.ts';
import type { BatchRelease } from './release.ts';

/** What a release needs to know of its pool. */
export interface RestartedPool {
  readonly size: number;
  /** It is to run: on, starting or down by accident. */
  wanted(server: number): boolean;
  /** It is wanted and runs what was last started there, ready for requests. */
  ready(server: number): boolean;
  /** Whatever starts there from now on is of this version. */
  install(server: number, version: number): void;
  /** Drains, ends and starts it again. Not called while it is down: it comes back with the release. */
  restart(server: number): void;
  down(server: number): boolean;
  /** See `ServerPlacement.toUpdate`. */
  toUpdate(outdated: readonly number[], updated: readonly number[]): number[];
  /**
   * How many servers may be missing for the sake of machines that are worked on meanwhile; Infinity while there are none.
   */
  mayMiss(): number;
}

export interface RunningReleases {
  /** To be told whenever a server is wanted, or ready, that was not so, or the other way round. */
  changed(): void;
  /** A release of the other kind, with or without batches, takes over. */
  supersede(): void;
}

/** Reports the progress of releases. */
export interface ReleaseNews {
  begun(version: number): void;
  done(version: number): void;
  superseded(version: number): void;
}

interface RollingRelease {
  readonly version: number;
  readonly batch: number;
  readonly pause: number;
  readonly left: number[];
  current: number[];
  pausing: boolean;
}

/** A batch is over when all of its servers are ready, or not wanted any more: a server that crashes holds it up. */
export function restartInBatches(
  kernel: Kernel,
  releases: readonly { readonly version: number; readonly release: BatchRelease }[],
  pool: RestartedPool,
  news: ReleaseNews,
): RunningReleases {
  const running: RollingRelease[] = [];

  function missing(): number {
    let count = 0;
    for (let server = 0; server < pool.size; server++) if (pool.wanted(server) && !pool.ready(server)) count++;
    return count;
  }

  function goOn(release: RollingRelease): void {
    if (!running.includes(release)) return;
    release.pausing = false;
    const room = Math.min(release.batch, pool.mayMiss() - missing());
    if (release.left.length > 0 && room <= 0) {
      // Goes on when something has changed.
      release.current = [];
      return;
    }
    const next = release.left.splice(0, room).filter(pool.wanted);
    for (const server of next) pool.install(server, release.version);
    release.current = next.filter((server) => !pool.down(server));
    for (const server of release.current) pool.restart(server);
    if (release.current.length > 0) return;
    if (release.left.length > 0) {
      goOn(release);
      return;
    }
    running.splice(running.indexOf(release), 1);
    news.done(release.version);
  }

  const begin = kernel.register(
    (index) => {
      const { version, release } = releases[index];
      const servers = Array.from({ length: pool.size }, (_, server) => server);
      const left = pool.toUpdate(servers.filter(pool.wanted), []);
      const { batch, pause } = release;
      const started: RollingRelease = { version, batch, pause, left, current: [], pausing: false };
      running.push(started);
      news.begun(version);
      goOn(started);
    },
    { name: 'release' },
  );
  const next = kernel.register((_a, _b, release) => goOn(release as RollingRelease), {
    name: 'next batch of a release',
  });
  releases.forEach(({ release: { at } }, index) => {
    kernel.at(at, PRIORITY.workload, begin, index);
  });

  return {
    supersede() {
      for (const { version } of running.splice(0)) news.superseded(version);
    },
    changed() {
      for (const release of running) {
        if (release.pausing || !release.current.every((server) => pool.ready(server) || !pool.wanted(server))) continue;
        release.pausing = true;
        kernel.after(release.pause, next, 0, 0, release);
      }
    },
  };
}
