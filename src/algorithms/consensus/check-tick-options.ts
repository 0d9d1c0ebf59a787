import type { OptionConflict } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import { formatDuration } from '../../core/units/format-quantity.ts';

export interface TickOptions {
  readonly electionTick: Micros;
  readonly electionTimeout: { readonly min: Micros; readonly max: Micros };
  readonly heartbeatInterval: Micros;
}

/** Checks that the times in the options can be represented by a clock that counts ticks. */
export function tickOptionProblems(options: TickOptions): OptionConflict | undefined {
  const { electionTick, electionTimeout, heartbeatInterval } = options;
  if (electionTick === 0) return undefined;
  const broken = (time: Micros) => time % electionTick !== 0;
  const conflict = (option: string, time: Micros): OptionConflict => ({
    option,
    message: `${option} has ${formatDuration(time)}, which is not a whole number of ticks of ${formatDuration(electionTick)}`,
    expected: 'a multiple of electionTick, or no electionTick',
  });
  if (broken(electionTimeout.min)) return conflict('electionTimeout', electionTimeout.min);
  if (broken(electionTimeout.max)) return conflict('electionTimeout', electionTimeout.max);
  return broken(heartbeatInterval) ? conflict('heartbeatInterval', heartbeatInterval) : undefined;
}
