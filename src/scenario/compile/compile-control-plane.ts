/**
 * Whether there is a control plane, and whether it has to be simulated: it costs a message from every machine every few seconds,
 * and makes no difference where nothing can silence a machine.
 */

import type { FaultSpec } from '../../faults/fault.ts';
import { CONTROL_PLANE } from '../../services/control-plane/install-control-plane.ts';
import type { ControlPlaneSpec } from '../../services/control-plane/platform.ts';
import { isMovable } from '../../services/registry.ts';
import type { ServiceSpec } from '../../services/service.ts';
import type { Vocabulary } from '../vocabulary.ts';

/** Undefined where it is off or would have nothing to do. `repaired`: somebody asks it which machines are broken, whatever runs there. */
export const compileControlPlane = (
  written: ControlPlaneSpec | 'off' | undefined,
  services: readonly ServiceSpec[],
  repaired: boolean,
): ControlPlaneSpec | undefined => (written === 'off' || !(repaired || services.some(isMovable)) ? undefined : written);

export const canSilence = (faults: readonly FaultSpec[], { faults: kinds }: Vocabulary): boolean =>
  faults.some(
    ({ kind, targets }) =>
      kinds.get(kind)?.audible !== true || targets.some((target) => target.split(/[\s,]+/).includes(CONTROL_PLANE)),
  );
