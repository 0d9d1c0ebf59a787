/** Finds the time scale of a program in runs without faults. Its timeouts are not known, and may be milliseconds or minutes. */
import { MILLISECOND, type Micros, SECOND } from '../../core/time.ts';
import type { ProgramSpec } from '../../kinds/program/program-spec.ts';
import { buildSimulation } from '../../simulation/build-simulation.ts';
import type { ScriptedOperation } from '../../workload/client.ts';
import { ProgramError } from '../bundle/bundle-program.ts';
import { programMessages } from '../messages.ts';
import type { InstalledProgram } from '../service/install-program.ts';
import { programScenario } from './program-plan.ts';

const STARTUP = { min: 200 * MILLISECOND, max: 120 * SECOND };
const SEEDS = [1, 2, 3];
/** From one write to the next. */
const GROWTH = 1.25;
const LINES_SHOWN = 8;
const QUICK = { min: MILLISECOND, max: MILLISECOND };

/** The median time from the boot to the first acknowledged write. Throws a `ProgramError` if no run has one. */
export function measureStartup(service: ProgramSpec): Micros {
  const runs = SEEDS.map((seed) => firstWrite(service, seed));
  const times = runs.flatMap(({ time }) => time ?? []).sort((a, b) => a - b);
  if (times.length === 0) throw new ProgramError(programMessages.neverWrites(service.program, runs[0].why));
  const step = 100 * MILLISECOND;
  return Math.max(STARTUP.min, Math.ceil(times[times.length >> 1] / step) * step);
}

function firstWrite(service: ProgramSpec, seed: number): { readonly time: Micros | undefined; readonly why: string } {
  const operations: ScriptedOperation[] = [];
  for (let at = STARTUP.min / 2; at < STARTUP.max; at = Math.round(at * GROWTH))
    operations.push(...service.nodes.map((via) => ({ at, f: 'write' as const, key: 'x', via })));
  const plan = { seed, latency: QUICK, fsync: QUICK, faults: [], operations, healAt: STARTUP.max };
  const lines: string[] = [];
  let time: Micros | undefined;
  const scenario = programScenario({ service, startup: 5 * SECOND, beyond: false }, plan);
  const { kernel, services } = buildSimulation(scenario, seed, (trace) => {
    trace.subscribe('output', ({ node, text }) => {
      if (lines.push(`${scenario.topology.nodes[node].name}: ${text}`) > LINES_SHOWN) lines.shift();
    });
    trace.subscribe('operation', (operation) => {
      if (operation.type === 'ok') time ??= operation.time;
    });
  });
  const [{ judge }] = (services.get(service.name)?.groups ?? []) as InstalledProgram[];
  while (time === undefined && judge.violations.length === 0 && kernel.now < STARTUP.max)
    kernel.run(kernel.now + STARTUP.min);
  const [violation] = judge.violations;
  return {
    time,
    why:
      violation === undefined ? `The last output:\n${lines.join('\n')}` : `${violation.property}: ${violation.detail}`,
  };
}
