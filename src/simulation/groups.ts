export { poolsOf } from '../kinds/pool/kind.ts';
export { storesOf } from '../kinds/replicated-store/kind.ts';
