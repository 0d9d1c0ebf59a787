/** The folders of `src/algorithms/` that have a registry. */
import { existsSync, readdirSync } from 'node:fs';
import type { AlgorithmEntry } from '../../../src/core/parameters.ts';

const ALGORITHMS = new URL('../../../src/algorithms/', import.meta.url);

export const folders = readdirSync(ALGORITHMS).filter((name) => existsSync(new URL(`${name}/registry.ts`, ALGORITHMS)));

export async function registryOf(folder: string): Promise<ReadonlyMap<string, AlgorithmEntry>> {
  const url = new URL(`../../../dist/algorithms/${folder}/registry.js`, import.meta.url);
  return Object.values(await import(url.href)).find((each) => each instanceof Map) as Map<string, AlgorithmEntry>;
}
