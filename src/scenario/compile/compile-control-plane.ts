/**
 * Decides whether the control plane must be simulated. It costs a message from every machine every few seconds, and has
 * no effect if no machine can become unresponsive.
 */

import type { FaultSpec } from '../../faults/fault.ts';
import { CONTROL_PLANE } from '../../services/control-plane/install-control-plane.ts';
import type { ControlPlaneSpec } from '../../services/control-plane/platform.ts';
import { isMovable } from '../../services/registry.ts';
import type { ServiceSpec } from '../../services/service.ts';
import type { Vocabulary } from '../vocabulary.ts';

/**
 * Returns undefined if the control plane is off or has nothing to do. `repaired` means that repair rules ask it which
 * machines have failed, whatever runs on them.
 */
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
