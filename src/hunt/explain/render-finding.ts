/** A finding as files: the scenario that replays it, its story as text, and a page with its space–time diagram. */
import { renderSpaceTime } from '../../report/space-time/render-space-time.ts';
import { printScenario } from '../../scenario/print/print-scenario.ts';
import type { Plan } from '../plan.ts';
import { planToScenario } from '../plan-to-scenario.ts';
import { drawRun } from './draw-run.ts';
import { narrate } from './narrate.ts';
import { recordRun } from './record-run.ts';
import { formatLine } from './trace-line.ts';

export interface FindingToRender {
  readonly plan: Plan;
  /** What a reader types to replay it: `npx fivenines run reports/hunts/raft/election-safety-1.yaml`. */
  readonly command: string;
  /** Of the program that found it. */
  readonly version: string;
  /** Of a page, seen from that of the finding, in which its run can be played. */
  readonly play?: string;
}

export interface RenderedFinding {
  readonly yaml: string;
  readonly text: string;
  readonly html: string;
}

/** RangeError if the run of the plan breaks nothing. */
export async function renderFinding({ plan, command, version, play }: FindingToRender): Promise<RenderedFinding> {
  const run = recordRun(plan);
  if (run === undefined) throw new RangeError('the run of this plan violates no property');
  const { property, detail, atSeconds } = run.violation;
  const lines = narrate(run);
  const title = `${property} is violated`;
  const comment = [`Found by fivenines ${version}: after ${atSeconds} s ${title}.`, detail, `Replay: ${command}`];
  const scenario = { ...planToScenario(plan), name: `${plan.protocol}: ${title}` };
  return {
    yaml: printScenario(scenario, { comment: comment.join('\n') }),
    text: `${[title, detail, `Replay: ${command}`, '', ...lines.map(formatLine)].join('\n')}\n`,
    html: await renderSpaceTime({ ...drawRun(run, lines, command), play }, version),
  };
}
