/** The wait between a caller's tries to open a shared connection again. Source: gRPC, doc/connection-backoff.md, with its defaults. */
import type { RandomStream } from '../../core/random/random-stream.ts';
import { type Micros, SECOND } from '../../core/time.ts';

const INITIAL_BACKOFF: Micros = SECOND;
const MULTIPLIER = 1.6;
const MAX_BACKOFF: Micros = 120 * SECOND;
const JITTER = 0.2;

/** An upper bound on `connectionBackoff`. */
export const CONNECTION_BACKOFF_MAX: Micros = MAX_BACKOFF * (1 + JITTER);

/** The wait after this many failed tries in a row, counted from 1. The first wait has no jitter, and takes no draw. */
export function connectionBackoff(failures: number, random: RandomStream): Micros {
  if (failures <= 1) return INITIAL_BACKOFF;
  let backoff = INITIAL_BACKOFF;
  for (let i = 1; i < failures && backoff < MAX_BACKOFF; i++) backoff *= MULTIPLIER;
  return Math.round(Math.min(backoff, MAX_BACKOFF) * (1 + JITTER * (2 * random() - 1)));
}
