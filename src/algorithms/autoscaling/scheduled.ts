/**
 * By the clock: a number of instances for each time of the day or the week (AWS, "Scheduled scaling for Amazon EC2 Auto
 * Scaling"; KEDA's cron scaler). It ignores the load, so it is never late for a predictable load and cannot react to
 * any other.
 */
import type { BuiltIn } from '../../core/parameters.ts';
import type { AutoscalingAlgorithm } from './autoscaler.ts';
import { decide } from './parts/decide.ts';
import { entryAt, parseWeekPlan, parseWeekTime } from './parts/week-plan.ts';

export const scheduled: BuiltIn<AutoscalingAlgorithm> = {
  name: 'scheduled',
  knownAs: 'cron',
  summary: 'a number of instances for each time of the day or week',
  source: 'AWS EC2 Auto Scaling, scheduled scaling',
  followsClock: true,
  memory: { forEver: 'depends on the clock', followsTime: true },
  options: {
    plan: {
      example: '"08:00 5; 20:00 2"',
      type: 'text',
      doc: 'the number of instances from each time on, up to the next time. "mon-fri 08:00 10; sat,sun 09:30 4; 20:00 2" means 10 instances from 08:00 on weekdays, 4 from 09:30 at weekends, and 2 from 20:00 on every day',
      swarm: ['08:00 6; 20:00 4'],
    },
    starts: {
      type: 'text',
      doc: 'the day of the week and the time of day at which measuring starts, after the warm-up',
      default: 'mon 00:00',
      source: 'a choice',
      swarm: ['mon 00:00', 'fri 18:30'],
    },
  },
  check({ plan, starts }) {
    const entries = parseWeekPlan(plan as string);
    if (!entries.ok)
      return { option: 'plan', message: entries.message, expected: 'such as "mon-fri 08:00 10; 20:00 2"' };
    const start = parseWeekTime(starts as string);
    if (!start.ok) return { option: 'starts', message: start.message, expected: 'such as "mon 00:00"' };
    return undefined;
  },
  create(options, bounds) {
    const plan = parseWeekPlan(options.plan as string);
    const starts = parseWeekTime(options.starts as string);
    if (!plan.ok) throw new RangeError(plan.message);
    if (!starts.ok) throw new RangeError(starts.message);
    return {
      decide(observation) {
        const { replicas, label } = entryAt(plan.value, starts.value + observation.now);
        return decide(observation, bounds, replicas, `planned since ${label}`);
      },
    };
  },
};
