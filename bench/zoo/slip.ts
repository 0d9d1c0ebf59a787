/** Writes mutants of one protocol down as lines of a list: most are one small patch each. */
import type { Mutant, Patch } from './mutant.ts';

export interface SlipWriter {
  /** `file`: within the folder of the protocol. */
  patch(file: string, find: string, replace: string): Patch;
  slip(
    id: string,
    wrong: string,
    source: string,
    properties: readonly string[],
    pattern: string,
    decisions: number,
    ...patches: readonly Patch[]
  ): Mutant;
}

export const slipsIn = (protocol: Mutant['protocol']): SlipWriter => ({
  patch: (file, find, replace) => ({ file: `algorithms/consensus/${protocol}/${file}`, find, replace }),
  slip: (id, wrong, source, properties, pattern, decisions, ...patches) => ({
    id,
    protocol,
    wrong,
    source,
    properties,
    pattern,
    decisions,
    patches,
  }),
});
