/** The entry of the instrumented bundle. */
import '../../src/kinds/registry.ts';

export { discoverMessageKinds } from '../../src/hunt/discover-message-kinds.ts';
export { drawPlan } from '../../src/hunt/draw-plan.ts';
export { runPlan } from '../../src/hunt/run-plan.ts';
