/**
 * A machine's clocks run ahead in an instant, as after a move to a host whose clocks are fast: what would have happened there later
 * happens now. Protocols must stay safe whenever a timer goes off; what they hold by a lease they may lose.
 */
import { DAY } from '../../core/time.ts';
import { formatDuration } from '../../core/units/format-quantity.ts';
import type { FaultKind } from '../fault-kind.ts';
import { read } from '../parameter-values.ts';

export const clockRush: FaultKind = {
  name: 'clock-rush',
  summary: 'all clocks of the node advance by `by` at once, so timers that are due by then fire now',
  example: '{clock-rush: a follower of store, by: 500ms, at: 2s}',
  targets: 'nodes',
  groups: { min: 1, max: 1 },
  lasting: false,
  audible: true,
  degradation: 'clock',
  strains: { what: 'clock', parameter: 'by' },
  parameters: { by: { type: 'duration', doc: 'how far the clocks advance', min: 0, max: DAY } },
  strike({ servers, cluster, parameters }) {
    for (const node of servers) cluster.rushClock(node, read.number(parameters, 'by'));
    return undefined;
  },
  describe: ([nodes], parameters) => `clock rush (${formatDuration(read.number(parameters, 'by'))} ahead) of ${nodes}`,
};
