/** A kind of service with the parts that each layer asks of it. */

import type { KindReport } from '../report/kind-report.ts';
import type { HuntedKind } from '../search/hunt/kind-hunt.ts';
import type { RemediedKind } from '../simulation/compare/remedies/candidate.ts';
import type { KindWithDefaults } from '../simulation/defaults/limiting-default.ts';
import type { SimulatedKind } from '../simulation/simulated-kind.ts';

export interface Kind extends SimulatedKind, HuntedKind, RemediedKind, KindWithDefaults {
  readonly report?: KindReport;
}
