/** A kind of service with the parts that each layer asks of it. */

import type { SimulatedKind } from '../simulation/simulated-kind.ts';

export interface Kind extends SimulatedKind {}
