/** Options of a replication scheme that its other options leave without effect. */
import { PATIENT_TIMEOUTS } from '../../../algorithms/replication/configuration/group-view.ts';
import { readOptions } from '../../../algorithms/replication/primary-backup/options.ts';
import type { ParameterValues } from '../../../core/parameters.ts';
import type { Ineffective } from '../../../scenario/compile/ineffective-settings.ts';

const REASONS = {
  needsBackups: [
    'a primary that waits for all backups or needs a lease removes a silent backup after half of failureTimeout',
    'selfFencing: false, failsafeMode: true, and an acknowledge other than synchronous',
  ],
  tooShort: ['a silent backup stays for twice failureTimeout anyway', 'a longer time'],
} as const;

export function idleOptions({ name, options }: { name: string; options: ParameterValues }): Ineffective[] {
  const { keepSilentFor, selfFencing, failsafeMode, acknowledge, failureTimeout } = readOptions(options);
  if (!keepSilentFor) return [];
  const path = ['services', name, 'options', 'keepSilentFor'];
  if (selfFencing || !failsafeMode || acknowledge === 'synchronous') return [{ path, why: REASONS.needsBackups }];
  return keepSilentFor > PATIENT_TIMEOUTS * failureTimeout ? [] : [{ path, why: REASONS.tooShort }];
}
