/** Node's cache of compiled code, for the entry points of this project's processes. */
// A named import would fail on an older Node, before the command line can name the version that it needs.
import module from 'node:module';
import { dirname } from 'node:path';

/** It applies to the modules that are loaded afterwards, also in new threads. */
export function enableCompileCache(): void {
  module.enableCompileCache();
  const folder = module.getCompileCacheDir();
  // Threads look there, for a folder of their version.
  if (folder !== undefined) process.env.NODE_COMPILE_CACHE ??= dirname(folder);
}
