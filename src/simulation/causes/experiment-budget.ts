/** The work that the experiments of one command may take. It is counted in events, so that no machine affects a result. */

/** Building a simulation counts as `simulation` events. */
export const WORK = { simulation: 10_000, leastBudget: 5_000_000 };
/** A run with fewer events takes about a second at most, so its experiments simulate every request. */
export const COSTLY_RUN = 300_000;
/** A run without a fault can have more events, since more requests get through. */
export const HEADROOM = 1.25;

export interface BudgetBasis {
  /** A factor, as `--cause-budget`. */
  readonly effort: number;
  /** The runs of the result, and the mean of their work. */
  readonly runs: number;
  readonly meanWork: number;
  /** The experiments that it allows, however long a run is. */
  readonly assured: number;
}

export const experimentBudget = ({ effort, runs, meanWork, assured }: BudgetBasis): number =>
  Math.round(effort * Math.max(WORK.leastBudget, Math.max(runs, HEADROOM * assured) * meanWork));
