/** The releases of a pool, each by its own strategy, and which version a server is of that is started besides. */
import type { Kernel } from '../../../kernel/kernel.ts';
import type { ReleaseObservation } from '../../../kernel/observation.ts';
import type { Trace } from '../../../kernel/trace.ts';
import { isGuided, type ReleaseSpec } from './release.ts';
import type { ReplaceablePool } from './replace-servers.ts';
import { type RestartedPool, type RunningReleases, restartInBatches } from './restart-in-batches.ts';
import type { Analyse, ReleaseChange } from './rollout.ts';
import { createRolloutController } from './rollout-controller.ts';

export interface ReleasesOfPool extends Pick<RunningReleases, 'changed'> {
  versionToStart(): number;
}

/** Releases are versions 1, 2, … in their order. */
export function scheduleReleases(
  kernel: Kernel,
  trace: Trace,
  service: string,
  releases: readonly ReleaseSpec[],
  pool: RestartedPool & ReplaceablePool,
  analyse: Analyse,
): ReleasesOfPool {
  let newest = 0;
  const publish = (change: ReleaseChange): void => {
    const observation: ReleaseObservation = { kind: 'release', time: kernel.now, service, ...change };
    trace.publish(observation);
  };
  const numbered = releases.map((release, index) => ({ version: index + 1, release }));
  const inBatches = restartInBatches(
    kernel,
    numbered.flatMap(({ version, release }) => (isGuided(release) ? [] : [{ version, release }])),
    pool,
    {
      begun(version) {
        guide?.supersede();
        newest = version;
        publish({ release: version, change: 'begun', detail: 'batches' });
      },
      done: (version) => publish({ release: version, change: 'done' }),
      superseded: (version) => publish({ release: version, change: 'superseded' }),
    },
  );
  const guided = numbered.flatMap(({ version, release }) => (isGuided(release) ? [{ version, release }] : []));
  const guide =
    guided.length === 0
      ? undefined
      : createRolloutController(
          kernel,
          guided,
          pool,
          () => newest,
          (change) => {
            if (change.change === 'begun') inBatches.supersede();
            if (change.change === 'done') newest = change.release;
            publish(change);
          },
          analyse,
        );
  return {
    changed() {
      inBatches.changed();
      guide?.changed();
    },
    versionToStart: () => guide?.versionToStart() ?? newest,
  };
}
