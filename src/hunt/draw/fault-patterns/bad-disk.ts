/** A disk that is slow or full for a while, with writes to it, and perhaps a loss of power before it is done, or after. */
import { writes } from '../calls.ts';
import type { FaultPattern } from '../fault-pattern.ts';
import { LEADER } from '../plan-builder.ts';

export const badDisk: FaultPattern = {
  name: 'bad-disk',
  weight: 2,
  fits: ({ fsync }) => fsync.max > 0,
  inject(builder, at) {
    const { draw, timing, fsync } = builder;
    const target = draw.chance(0.2) ? 'all nodes' : builder.target();
    const span = builder.longDelay();
    if (draw.chance(0.4)) {
      builder.fault(at, 'disk-full', [target], span);
      // The crash exposes a replica that continued as if no write had failed.
      if (draw.chance(0.7))
        builder.fault(at + span + builder.mediumDelay(), 'crash', ['all nodes'], builder.shortDelay());
    } else
      builder.fault(at, 'slow-disk', [target], span, {
        factor: draw.between(2, Math.max(4, (2 * timing.timeout.max) / fsync.max)),
      });
    writes(builder, at, 1 + draw.integer(4), builder.shortDelay());
    if (draw.chance(0.5))
      builder.fault(at + builder.mediumDelay(), draw.pick(['crash', 'isolate']), [LEADER], builder.longDelay());
    if (draw.chance(0.4)) builder.fault(at + builder.mediumDelay(), 'crash', [target], builder.mediumDelay());
    return at + (draw.chance(0.5) ? span : builder.mediumDelay());
  },
};
