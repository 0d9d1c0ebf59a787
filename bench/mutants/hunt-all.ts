/** The entry of a mutant's bundle: the hunter, with the example protocols. */
import './register-examples.ts';
import { narrate } from '../../src/search/hunt/explain/narrate.ts';
import { recordRun } from '../../src/search/hunt/explain/record-run.ts';
import { formatLine } from '../../src/search/hunt/explain/trace-line.ts';
import type { Plan } from '../../src/search/hunt/plan.ts';

export { huntAll } from '../../src/host/campaigns/hunt/hunt-all.ts';

/** The annotated trace of a plan, up to its first violation of `property`. */
export function traceOf(plan: Plan, property: string): readonly string[] {
  const run = recordRun(plan, { counts: (each) => each === property });
  return run === undefined ? [] : narrate(run).map(formatLine);
}
