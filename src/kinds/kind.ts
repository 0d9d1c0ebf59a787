/** A kind of service with the parts that each layer asks of it. */

import type { FormattedKind } from '../scenario/service-formats.ts';

export interface Kind extends FormattedKind {}
