/** The memory of the settings of an external service. */

import { declareSettings, NO_MEMORY } from '../../engine/service-runtime/declared-settings.ts';
import type { BaseSpec } from '../../engine/service-runtime/service.ts';
import type { ExternalSpec } from './external.ts';

export const externalSettings = declareSettings<ExternalSpec, keyof BaseSpec>({
  availability: NO_MEMORY,
  meanOutage: NO_MEMORY,
  outages: NO_MEMORY,
  table: NO_MEMORY,
  duringOutage: NO_MEMORY,
  errors: NO_MEMORY,
  latency: NO_MEMORY,
});
