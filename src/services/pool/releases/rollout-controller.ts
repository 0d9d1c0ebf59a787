/**
 * Releases in which old and new servers stand side by side: rolling with surge, blue-green, and canary. This file has their
 * phases; `replace-servers.ts` starts and stops the servers.
 *
 * All that a release does follows from how things are: whenever something has changed it looks, and does what may be done now. So it
 * goes on whatever crashes or is scaled meanwhile. A machine that is down gets the version that is due when it is back, and is not
 * waited for. A release that begins during another replaces it, and starts from the mixture that it finds.
 */
import type { Micros } from '../../../core/time.ts';
import { type Kernel, PRIORITY } from '../../../kernel/kernel.ts';
import type { ReleaseObservation } from '../../../kernel/observation.ts';
import { canarySize, type VersionCounts } from './canary-size.ts';
import { type CanaryStrategy, type GuidedRelease, type ReplacementLimits, routesTraffic } from './release.ts';
import {
  createUpdateOrder,
  isAvailable,
  type ReplaceablePool,
  replaceServers,
  runsVersion,
  type VersionedServer,
} from './replace-servers.ts';
import type { RunningReleases } from './restart-in-batches.ts';
import { scaleInProportion } from './rolling-update.ts';

export type ReleaseChange = Omit<ReleaseObservation, 'kind' | 'time' | 'service'>;

/** Looks at how the servers of a version do until it is stopped; `failed` is told once, if they do badly. */
export type Analyse = (
  release: GuidedRelease,
  version: number,
  failed: (reason: string) => void,
) => { stop(): void } | undefined;

interface Progress {
  readonly version: number;
  readonly release: GuidedRelease;
  /** What is gone back to. */
  readonly previous: number;
  /** `standby`: the old servers of a blue-green release are still there. `back`: it is being rolled back. */
  phase: 'forward' | 'standby' | 'back';
  /** Of a canary: steps that are over. */
  step: number;
  /** End of the step or of the standby; undefined before it has begun. */
  until: Micros | undefined;
  /** Most new servers that were available so far, and since when. */
  most: number;
  progressAt: Micros;
  stalled: boolean;
  /** A traffic router splits the requests between this version and the others. */
  isRouted: boolean;
  analysis: { stop(): void } | undefined;
}

/** A blue-green release is rolled back at once: with all that is needed in addition. */
const ALL_AT_ONCE: ReplacementLimits = { surge: { share: 1 }, unavailable: { value: 0 } };

export interface RolloutController extends RunningReleases {
  /** Of a server that is started in addition now; undefined while no release is under way. */
  versionToStart(): number | undefined;
}

/** `newest`: the version that the pool runs, where no release is under way. */
export function createRolloutController(
  kernel: Kernel,
  releases: readonly { readonly version: number; readonly release: GuidedRelease }[],
  pool: ReplaceablePool,
  newest: () => number,
  publish: (change: ReleaseChange) => void,
  analyse: Analyse,
): RolloutController {
  let running: Progress | undefined;
  let nextLook = Number.POSITIVE_INFINITY;
  const inOrder = createUpdateOrder(pool);

  const wanted = (): number[] => {
    const machines: number[] = [];
    for (let machine = 0; machine < pool.size; machine++) if (pool.wanted(machine)) machines.push(machine);
    return machines;
  };

  const look = kernel.register(
    () => {
      nextLook = Number.POSITIVE_INFINITY;
      if (running !== undefined) goOn(running);
    },
    { name: 'a look at a release' },
  );
  function lookAt(time: Micros): void {
    if (time >= nextLook) return;
    nextLook = time;
    kernel.at(time, PRIORITY.workload, look);
  }

  const begin = kernel.register(
    (index) => {
      const { version, release } = releases[index];
      const previous = newest();
      if (running !== undefined) finish(running, 'superseded');
      running = {
        version,
        release,
        previous,
        phase: 'forward',
        step: 0,
        until: undefined,
        most: 0,
        progressAt: kernel.now,
        stalled: false,
        isRouted: false,
        analysis: undefined,
      };
      route(running, routesTraffic(release) ? 0 : undefined);
      publish({ release: version, change: 'begun', detail: release.strategy.kind });
      if (release.strategy.kind !== 'blue-green') beginAnalysis(running);
      lookAt(kernel.now);
    },
    { name: 'release' },
  );
  releases.forEach(({ release: { at } }, index) => {
    kernel.at(at, PRIORITY.workload, begin, index);
  });

  function beginAnalysis(progress: Progress): void {
    const { release, version } = progress;
    progress.analysis = analyse(release, version, (reason) => rollBack(progress, reason));
  }

  function finish(progress: Progress, change: 'done' | 'rolled-back' | 'superseded'): void {
    progress.analysis?.stop();
    running = undefined;
    publish({ release: progress.version, change });
  }

  function rollBack(progress: Progress, reason: string): void {
    if (running !== progress || progress.phase === 'back') return;
    progress.analysis?.stop();
    publish({ release: progress.version, change: 'failed', detail: reason });
    if (progress.phase === 'standby') {
      for (const machine of wanted()) if (pool.second(machine) !== undefined) pool.swap(machine, false);
    }
    if (progress.isRouted) route(progress, 0);
    progress.phase = 'back';
    lookAt(kernel.now);
  }

  const isUp = (server: VersionedServer | undefined, { release }: Progress): boolean =>
    isAvailable(server, release, kernel.now);

  /** Takes note of new servers that have become available, and of those that will soon be. */
  function watchProgress(progress: Progress): void {
    const { release, version } = progress;
    let available = 0;
    for (const machine of wanted()) {
      for (const server of [pool.first(machine), pool.second(machine)]) {
        if (server === undefined || server.readySince === Number.POSITIVE_INFINITY) continue;
        if (!isUp(server, progress)) lookAt(server.readySince + release.minReady);
        else if (server.version === version) available++;
      }
    }
    if (available > progress.most) {
      progress.most = available;
      progress.progressAt = kernel.now;
      progress.stalled = false;
    }
    const deadline = progress.progressAt + release.progressDeadline;
    if (progress.phase !== 'forward' || progress.until !== undefined || progress.stalled) return;
    if (kernel.now < deadline) {
      lookAt(deadline);
      return;
    }
    progress.stalled = true;
    publish({ release: version, change: 'stalled', detail: 'no new server has become available in time' });
    if (release.analysis !== undefined) rollBack(progress, 'the progress deadline is over');
  }

  function goOn(progress: Progress): void {
    watchProgress(progress);
    const { strategy } = progress.release;
    const all = { updated: wanted().length, kept: 0 };
    if (progress.phase === 'back') {
      const limits = strategy.kind === 'blue-green' ? ALL_AT_ONCE : strategy;
      if (replace(progress, progress.previous, all, limits)) finish(progress, 'rolled-back');
    } else if (strategy.kind === 'blue-green') goOnWithBoth(progress, strategy.keep);
    else if (strategy.kind === 'canary' && progress.step < strategy.steps.length) takeStep(progress, strategy);
    else {
      // The stable servers keep their share of the traffic until the new version is at full size.
      if (progress.isRouted && !replace(progress, progress.version, { ...all, kept: all.updated }, strategy)) return;
      route(progress, undefined);
      if (replace(progress, progress.version, all, strategy)) finish(progress, 'done');
    }
  }

  function takeStep(progress: Progress, strategy: CanaryStrategy): void {
    const step = strategy.steps[progress.step];
    const machines = wanted();
    const goal = canarySize(strategy, step.share, machines.length);
    if (stableAmong(machines, progress) < goal.kept) {
      // The pool has lost stable servers, for example by scaling in.
      const stable = { updated: goal.kept, kept: machines.length - goal.kept };
      replace(progress, progress.previous, stable, strategy);
      if (stableAmong(machines, progress) < goal.kept) return;
    }
    if (!replace(progress, progress.version, goal, strategy)) return;
    if (progress.isRouted) route(progress, step.share);
    pause(progress, step.for, `${goal.updated + goal.kept} servers, ${goal.updated} of them new`);
  }

  const stableAmong = (machines: readonly number[], { version }: Progress): number =>
    machines.filter((machine) => pool.first(machine).version !== version).length;

  function route(progress: Progress, share: number | undefined): void {
    progress.isRouted = share !== undefined;
    pool.route(progress.version, share);
  }

  function pause(progress: Progress, time: Micros, detail: string): void {
    if (progress.until === undefined) {
      progress.until = kernel.now + time;
      publish({ release: progress.version, change: 'step', detail });
    }
    if (kernel.now < progress.until) {
      lookAt(progress.until);
      return;
    }
    progress.until = undefined;
    progress.progressAt = kernel.now;
    progress.step++;
    lookAt(kernel.now);
  }

  function replace({ release }: Progress, version: number, goal: VersionCounts, limits: ReplacementLimits): boolean {
    const machines = inOrder(wanted(), version);
    return replaceServers(pool, { release, version, limits, machines, goal, now: kernel.now });
  }

  function goOnWithBoth(progress: Progress, keep: Micros): void {
    const { version, release } = progress;
    const machines = wanted();
    if (progress.phase === 'forward') {
      for (const machine of machines) {
        const second = pool.second(machine);
        if (second !== undefined && second.version !== version) pool.stopSecond(machine, release.preStop);
        if (!runsVersion(pool, machine, version)) pool.startSecond(machine, version, true);
      }
      const isReady = (machine: number): boolean =>
        pool.down(machine) ||
        isUp(pool.second(machine), progress) ||
        (pool.second(machine) === undefined && pool.first(machine).version === version);
      if (!machines.every(isReady)) return;
      for (const machine of machines) if (pool.second(machine) !== undefined) pool.swap(machine, true);
      progress.phase = 'standby';
      progress.until = kernel.now + keep;
      publish({ release: version, change: 'switched' });
      beginAnalysis(progress);
    }
    if (kernel.now < (progress.until ?? 0)) {
      lookAt(progress.until ?? 0);
      return;
    }
    for (const machine of machines) if (pool.second(machine) !== undefined) pool.stopSecond(machine, release.preStop);
    finish(progress, 'done');
  }

  return {
    supersede() {
      if (running === undefined) return;
      for (const machine of wanted())
        if (pool.second(machine) !== undefined) pool.stopSecond(machine, running.release.preStop);
      route(running, undefined);
      finish(running, 'superseded');
    },
    changed() {
      if (running !== undefined) lookAt(kernel.now);
    },
    versionToStart() {
      if (running === undefined) return undefined;
      const { version, previous, phase, release } = running;
      if (phase !== 'forward') return phase === 'back' ? previous : version;
      const { strategy } = release;
      if (strategy.kind === 'blue-green') return previous;
      const machines = wanted();
      if (strategy.kind === 'canary' && running.step < strategy.steps.length) {
        const { kept } = canarySize(strategy, strategy.steps[running.step].share, machines.length + 1);
        return stableAmong(machines, running) < kept ? previous : version;
      }
      const current = machines.filter((machine) => pool.first(machine).version === version).length;
      if (machines.length === 0) return version;
      const sizes = scaleInProportion([current, machines.length - current], machines.length, machines.length + 1);
      return sizes[0] > current ? version : previous;
    },
  };
}
