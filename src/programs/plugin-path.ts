import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The absolute path of a plug-in that is given as a file URL, or as a path from the working directory. */
export const pluginPath = (plugin: string | URL): string =>
  String(plugin).startsWith('file:') ? fileURLToPath(plugin) : resolve(String(plugin));
