/** The input cannot be turned into a scenario. The message names files, lines and fields, and never quotes a value. */
export class ImportError extends Error {
  override readonly name = 'ImportError';
}

export const IMPORT_LIMITS = {
  /** The total size of all files. */
  bytes: 8 * 1024 * 1024,
  files: 2000,
  workloads: 100,
  /** Per workload. */
  replicas: 1000,
} as const;

/** A name from the input as it may stand in a comment or a message: one short line of harmless characters. */
export const printable = (name: string, most = 80): string =>
  `${name
    .normalize()
    .slice(0, most)
    .replace(/[^\p{L}\p{N} _./<>-]/gu, '?')}${name.length > most ? '…' : ''}`;

export function checkWorkloadCount(count: number): void {
  if (count <= IMPORT_LIMITS.workloads) return;
  throw new ImportError(
    `the input has ${count} workloads, and a draft may have ${IMPORT_LIMITS.workloads}: import one namespace or application`,
  );
}
