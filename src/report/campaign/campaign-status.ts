/** How a campaign over several machines goes: plain data, campaign.json. Times are milliseconds since 1970. */
export interface CampaignStatus {
  readonly schema: 1;
  /** The version of fivenines. */
  readonly version: string;
  /** Identifies the work. A campaign with another id starts over. */
  readonly id: string;
  readonly of: 'run' | 'compare' | 'hunt';
  readonly label: string;
  /** The call, without secrets. */
  readonly command: string;
  /** When the first call began, also after later calls have resumed it. */
  readonly began: number;
  readonly now: number;
  readonly state: 'under way' | 'finished' | 'interrupted';
  readonly runs: number;
  /** How many there are to be; absent where the time decides. */
  readonly wanted?: number;
  /** Distinct states of the cluster, of hunts. */
  readonly states?: number;
  /** Whether the hunt found the planted bug. Absent until that has been tested. */
  readonly canary?: boolean;
  readonly workers: readonly { readonly name: string; readonly threads: number }[];
  /** By worker, why it does not help. */
  readonly refusals: Readonly<Record<string, string>>;
  /** Pieces that came out the same once more, and those that did not. */
  readonly repeated: number;
  readonly differing: readonly string[];
  /** From the beginning on, at equal distances more or less. */
  readonly course: readonly CampaignMoment[];
  /** What was broken, the oldest first. */
  readonly findings: readonly CampaignFinding[];
}

export interface CampaignMoment {
  readonly at: number;
  readonly runs: number;
  readonly states: number;
  readonly threads: number;
}

export interface CampaignFinding {
  readonly property: string;
  /** What it looks like once shrunk; absent before. */
  readonly shape?: string;
  readonly detail: string;
  readonly at: number;
  /** The run that broke it first, as people find it: `run 4711`, `seed 7`. */
  readonly run: string;
  /** Runs that broke the property. */
  readonly count: number;
  /** What shows it. */
  readonly command: string;
}

const HOUR_MS = 3_600_000;

/** States reached, and runs made, an hour: of the last hour, or of less where there was no more. undefined before there is anything to tell. */
export function hourlyPace({ course }: CampaignStatus): { readonly states: number; readonly runs: number } | undefined {
  const last = course.at(-1);
  if (last === undefined) return undefined;
  const first = course.find(({ at }) => at >= last.at - HOUR_MS)!;
  const hours = (last.at - first.at) / HOUR_MS;
  if (hours <= 0) return undefined;
  return { states: (last.states - first.states) / hours, runs: (last.runs - first.runs) / hours };
}
