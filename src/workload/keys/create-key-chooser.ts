import type { RandomStream } from '../../core/random/random-stream.ts';
import type { KeySpec } from '../client.ts';
import { hotSetKeys } from './hot-set-keys.ts';
import type { KeyChooser } from './key-chooser.ts';
import { recordedKeys } from './recorded-keys.ts';
import { sequentialKeys } from './sequential-keys.ts';
import { uniformKeys } from './uniform-keys.ts';
import { zipfKeys } from './zipf-keys.ts';

/** The key distribution that a spec describes. */
export function createKeyChooser(spec: KeySpec, random: RandomStream, machine = { index: 0, count: 1 }): KeyChooser {
  switch (spec.kind) {
    case 'uniform':
      return uniformKeys(spec.count, random);
    case 'sequential':
      return sequentialKeys(spec.count, machine);
    case 'recorded':
      return recordedKeys(spec.sequence, machine);
    case 'zipf': {
      const { exponent, count, ranks = count } = spec;
      const nextRank = zipfKeys(exponent, ranks, random);
      return ranks === count ? nextRank : () => Math.floor((nextRank() * count) / ranks);
    }
    case 'hot-set':
      return hotSetKeys(spec.count, spec.hot, spec.share, random);
  }
}
