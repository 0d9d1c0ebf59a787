/** The code of a script that the page carries gzipped and in base64. */
export function unpackScript(packed: string): Promise<Blob> {
  const binary = atob(packed);
  const bytes = new Uint8Array(binary.length);
  for (let i = 0; i < bytes.length; i++) bytes[i] = binary.charCodeAt(i);
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).blob();
}

/** A blob URL of the scripts in one, for `startEngine`. */
export const scriptUrl = (...parts: readonly BlobPart[]): string =>
  URL.createObjectURL(new Blob([...parts], { type: 'text/javascript' }));
