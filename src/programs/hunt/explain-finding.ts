/** What a user gets of a finding: the scenario that replays it, and its trace with the output of every node. */
import { MILLISECOND, toSeconds } from '../../core/time.ts';
import type { OperationObservation } from '../../kernel/observation.ts';
import type { Trace } from '../../kernel/trace.ts';
import { printScenario } from '../../scenario/print/print-scenario.ts';
import { LINEARIZABILITY } from '../../verify/check-history.ts';
import { ISOLATION } from '../transactions.ts';
import { operationTimeout, type ProgramSpace, programScenario } from './program-plan.ts';
import { runProgramPlan } from './run-program-plan.ts';
import type { FailedPlan } from './shrink-program-plan.ts';

/** A longer trace is cut to its beginning and its end. */
const LINES_MAX = 2000;
const END_UNIT = 10 * MILLISECOND;
const OUTCOMES = { invoke: 'starts', ok: 'succeeds:', fail: 'fails:', info: 'has an unknown outcome:' } as const;

/** The scenario ends soon after the violation, so that it lists only the steps that matter. */
export function findingScenario(space: ProgramSpace, { plan, violation }: FailedPlan, comment: string): string {
  // A history may depend on how the operations end that are in flight at the violation.
  const margin = [LINEARIZABILITY, ISOLATION].includes(violation.property) ? operationTimeout(space) : 0;
  const end = (Math.floor((violation.atSeconds * 1e6 + margin) / END_UNIT) + 1) * END_UNIT;
  return printScenario(programScenario(space, plan, end), { comment });
}

/** `partition, crash`: the kinds of its faults. */
export const shapeOf = ({ plan }: FailedPlan): string =>
  [...new Set(plan.faults.map(({ kind }) => kind))].join(', ') || 'no fault';

/** Runs the plan again. One line for each fault, operation and line of output up to the violation. */
export function findingTrace(space: ProgramSpace, { plan, violation }: FailedPlan): string {
  const { topology, clients } = programScenario(space, plan);
  const script = clients[0].kind === 'scripted' ? clients[0].operations : [];
  const lines: string[] = [];
  const add = (time: number, who: string, text: string): void => {
    if (toSeconds(time) > violation.atSeconds) return;
    const head = `${toSeconds(time).toFixed(6).padStart(12)} s  ${who.padEnd(8)}  `;
    lines.push(head + text.replaceAll('\n', `\n${' '.repeat(head.length)}`));
  };
  const nameOf = (node: number): string => topology.nodes[node].name.replace(/@.*/, '');
  const describe = ({ type, f, key, value, user, reason }: OperationObservation): string => {
    const via = script[user].via;
    const argument = f === 'read' && type !== 'ok' ? '' : ` = ${JSON.stringify(value)}`;
    const end =
      type === 'invoke' && via !== undefined ? ` at ${nameOf(via)}` : reason === undefined ? '' : ` (${reason})`;
    return `#${user + 1} ${OUTCOMES[type]} ${f} ${key}${argument}${end}`;
  };
  const watch = (trace: Trace): void => {
    trace.subscribe('fault', ({ time, phase, fault, description }) => {
      if (fault !== 'heal') add(time, 'FAULT', `${description} ${phase}s`);
    });
    trace.subscribe('operation', (operation) => add(operation.time, nameOf(operation.node), describe(operation)));
    trace.subscribe('output', ({ time, node, stream, text }) =>
      add(time, nameOf(node), stream === 'system' ? `(${text})` : `| ${text}`),
    );
  };
  runProgramPlan(space, plan, { watch, until: Math.ceil(violation.atSeconds * 1e6) });
  if (lines.length > LINES_MAX)
    lines.splice(LINES_MAX / 2, lines.length - LINES_MAX, `… ${lines.length - LINES_MAX} more lines …`);
  add(Math.floor(violation.atSeconds * 1e6), 'VIOLATED', `${violation.property}: ${violation.detail}`);
  return `${lines.join('\n')}\n`;
}
