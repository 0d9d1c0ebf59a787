/**
 * nginx's smooth weighted round robin, one step (ngx_http_upstream_round_robin.c, `get_peer`; I. Dounin, 2012): each
 * candidate's current weight grows by its effective weight, the highest wins (the first of equals) and pays the total.
 * Over a cycle each backend gets its share, spread out rather than in bursts. An effective weight that failures have
 * reduced grows back by 1 a step.
 */

/** By position. `current` starts at 0, `effective` at `weight`. */
export interface SmoothWeights {
  readonly weight: Float64Array;
  readonly effective: Float64Array;
  readonly current: Float64Array;
}

/** The position of the winner among the candidates; −1 if there are none. O(n). */
export function smoothPick(
  { weight, effective, current }: SmoothWeights,
  candidate: (backend: number) => boolean,
): number {
  let best = -1;
  let total = 0;
  for (let backend = 0; backend < weight.length; backend++) {
    if (!candidate(backend)) continue;
    current[backend] += effective[backend];
    total += effective[backend];
    if (effective[backend] < weight[backend]) {
      effective[backend] = Math.min(weight[backend], effective[backend] + 1);
    }
    if (best < 0 || current[backend] > current[best]) best = backend;
  }
  if (best >= 0) current[best] -= total;
  return best;
}

/** Far more turns than a round has, so that every place in the round is about equally likely. */
const TURNS_MAX = 16_777_216;

/**
 * Moves to a random place in the round; `u` is uniform in [0, 1). A round can be too long to step through, so the skipped turns are
 * apportioned by largest remainder. That is exact for equal weights. With others, n further picks settle it into the round, in O(n²).
 */
export function skipRandomTurns({ weight, current }: SmoothWeights, u: number): void {
  const turns = Math.floor(u * TURNS_MAX);
  const total = weight.reduce((sum, each) => sum + each, 0);
  current.set(weight.map((each) => (turns * each) % total));
  const leftOver = Math.round(current.reduce((sum, each) => sum + each, 0) / total);
  const largestFirst = [...weight.keys()].sort((a, b) => current[b] - current[a]);
  for (const backend of largestFirst.slice(0, leftOver)) current[backend] -= total;
  if (weight.every((each) => each === weight[0])) return;
  for (let picks = 0; picks < weight.length; picks++) smoothPick({ weight, effective: weight, current }, () => true);
}
