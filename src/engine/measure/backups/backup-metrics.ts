/** The metrics `backups.<store>.*`: what the backups of a store cost, and how it recovered from damage to its data. */
import { type MetricFamily, titled } from '../metric-family.ts';

/** One restore that has ended. All values are seconds. `rto` is the sum of the four phases. */
export interface RunRestore {
  readonly damagedAt: number;
  /** From the data of the restored backup to the damage, and to the start of the restore. */
  readonly rpo: number;
  readonly rolledBack: number;
  readonly rto: number;
  readonly detecting: number;
  readonly deciding: number;
  readonly transferring: number;
  readonly replaying: number;
}

export type RestoreTimes = Omit<RunRestore, 'rpo' | 'rolledBack'>;

export interface RunBackupJob {
  /** The seconds so far of a backup that was running at the end, if that is longer than every completed one. */
  readonly overdueSeconds?: number;
  readonly completed: number;
  readonly skipped: number;
  readonly transferredBytes: number;
  /** The most that the repository held. */
  readonly storedBytes: number;
  /** The durations of the completed backups, added up. */
  readonly busySeconds: number;
  /** The age of the data in the newest finished backup, in seconds: its mean over time, and its maximum. */
  readonly meanAge: number;
  readonly maxAge: number;
}

export interface RunBackups {
  /** Undefined for a store without backups. */
  readonly job: RunBackupJob | undefined;
  readonly damages: number;
  /** Damage for which no usable backup was within the retention. */
  readonly lostForGood: number;
  /** Damage that was neither repaired nor given up when the run ended. */
  readonly unresolved: number;
  /** The backups that a restore found to be unusable. */
  readonly unusable: number;
  /** The restores that had to wait for disks with enough room. Absent in results of earlier versions. */
  readonly lackedRoom?: number;
  readonly restores: readonly RunRestore[];
  /** The times of the unresolved damage, up to the end of the run. Absent: none. */
  readonly unfinished?: readonly RestoreTimes[];
}

const METRICS = {
  damages: titled('data damaged', 'count', 'lower'),
  lostForGood: {
    ...titled('data lost for good', 'count', 'lower'),
    over: 'sum',
    isLostData: true,
    loses: 'damaged data set',
    summaryLabel: 'Unrecoverable data losses',
  },
  unresolved: titled('damage left at the end', 'count', 'lower'),
  restores: titled('restores', 'count', 'neither'),
  unusable: titled('unusable backups found', 'count', 'lower'),
  lackedRoom: titled('restores that did not fit', 'count', 'lower'),
  rpo: { ...titled('mean RPO', 'seconds', 'lower'), isLostData: true },
  maxRpo: titled('worst RPO', 'seconds', 'lower'),
  rolledBack: titled('work rolled back, mean', 'seconds', 'lower'),
  rto: titled('mean RTO', 'seconds', 'lower'),
  detecting: titled('RTO: detecting', 'seconds', 'lower'),
  deciding: titled('RTO: deciding', 'seconds', 'lower'),
  transferring: titled('RTO: transferring', 'seconds', 'lower'),
  replaying: titled('RTO: replaying', 'seconds', 'lower'),
  maxRto: titled('worst RTO', 'seconds', 'lower'),
  completed: titled('backups completed', 'count', 'neither'),
  skipped: titled('backups skipped', 'count', 'lower'),
  duration: titled('time per backup', 'seconds', 'lower'),
  meanAge: titled('age of last backup, mean', 'seconds', 'lower'),
  maxAge: titled('age of last backup, worst', 'seconds', 'lower'),
  transferredBytes: titled('bytes backed up', 'bytes', 'lower'),
  storedBytes: titled('bytes stored, peak', 'bytes', 'lower'),
} as const;

const PHASES = ['detecting', 'deciding', 'transferring', 'replaying'] as const;

type BackupSummary = Partial<Record<keyof typeof METRICS, number>>;

const sum = <T>(items: readonly T[], of: (item: T) => number): number => items.reduce((all, item) => all + of(item), 0);
const most = <T>(items: readonly T[], of: (item: T) => number): number =>
  items.reduce((all, item) => Math.max(all, of(item)), 0);

function summarizeRestores(restores: readonly RunRestore[]): BackupSummary {
  if (restores.length === 0) return {};
  const mean = (key: keyof RunRestore): number => sum(restores, (restore) => restore[key]) / restores.length;
  return {
    rpo: mean('rpo'),
    maxRpo: most(restores, ({ rpo }) => rpo),
    rolledBack: mean('rolledBack'),
  };
}

function summarizeTimes(restores: readonly RestoreTimes[]): BackupSummary {
  if (restores.length === 0) return {};
  const mean = (key: keyof RestoreTimes): number => sum(restores, (restore) => restore[key]) / restores.length;
  return {
    rto: mean('rto'),
    detecting: mean('detecting'),
    deciding: mean('deciding'),
    transferring: mean('transferring'),
    replaying: mean('replaying'),
    maxRto: most(restores, ({ rto }) => rto),
  };
}

function summarizeJobs(jobs: readonly RunBackupJob[]): BackupSummary {
  if (jobs.length === 0) return {};
  const total = (key: keyof RunBackupJob): number => sum(jobs, (job) => job[key] ?? 0);
  const completed = total('completed');
  const timed = completed + jobs.filter((job) => job.overdueSeconds !== undefined).length;
  return {
    completed,
    skipped: total('skipped'),
    ...(timed > 0 && { duration: (total('busySeconds') + total('overdueSeconds')) / timed }),
    meanAge: total('meanAge') / jobs.length,
    maxAge: most(jobs, ({ maxAge }) => maxAge),
    transferredBytes: total('transferredBytes'),
    storedBytes: most(jobs, ({ storedBytes }) => storedBytes),
  };
}

function warnings(
  store: string,
  { damages = 0, lostForGood = 0, unresolved = 0, lackedRoom = 0, completed }: BackupSummary,
): string[] {
  const reason =
    completed === undefined ? 'it has no backups' : 'no usable backup from before the damage was within the retention';
  const lost = `Data of ${store} was lost for good in ${lostForGood} of ${damages} cases: ${reason}.`;
  const open = `Data of ${store} was still damaged at the end of the run in ${unresolved} of ${damages} cases.`;
  const found = [
    ...(lostForGood > 0 ? [lostForGood < damages ? `${lost} RPO and RTO leave these cases out.` : lost] : []),
    ...(unresolved > 0 ? [`${open} The RTO is a lower bound.`] : []),
  ];
  const full = `A restore of ${store} had to wait in ${lackedRoom} of ${damages} cases, because its disks were full or too small for the backup.`;
  return [...found, ...(lackedRoom > 0 ? [full] : [])];
}

/** Counts are totals over all runs. Times are over all restores, and are absent without one. */
export const backupFamily: MetricFamily<RunBackups, BackupSummary> = {
  section: 'backups',
  position: 80,
  title: 'Backups',
  metrics: METRICS,
  summarize(runs) {
    const restores = runs.flatMap((run) => run.restores);
    const total = (key: 'damages' | 'lostForGood' | 'unresolved' | 'unusable'): number => sum(runs, (run) => run[key]);
    return {
      damages: total('damages'),
      lostForGood: total('lostForGood'),
      unresolved: total('unresolved'),
      restores: restores.length,
      unusable: total('unusable'),
      lackedRoom: sum(runs, (run) => run.lackedRoom ?? 0),
      ...summarizeRestores(restores),
      ...summarizeTimes([...restores, ...runs.flatMap((run) => run.unfinished ?? [])]),
      ...summarizeJobs(runs.flatMap(({ job }) => job ?? [])),
    };
  },
  censored: ({ unfinished = [], job }) => [
    ...unfinished.flatMap((times) => [
      'rto',
      'maxRto',
      ...PHASES.slice(
        Math.max(
          0,
          PHASES.findLastIndex((phase) => times[phase] > 0),
        ),
      ),
    ]),
    ...(job?.overdueSeconds === undefined ? [] : ['duration', 'maxAge']),
  ],
  warnings,
};
