/** The playground's engine, with the functions that load plug-ins into it. `files/bundle-engine.ts` joins its bundle with the plug-ins. */
import '../../playground/engine/worker.ts';

export { ONE_FUNCTION_KINDS } from '../../algorithms/one-function/kinds.ts';
export { isolated, registerOneFunction } from '../../algorithms/one-function/source.ts';
export { REGISTRIES } from './plugin.ts';
export { seedMathRandom } from './seed-math-random.ts';
