/**
 * Vitest's V8 coverage for modules that Node loaded from dist/. The stock provider would match V8's offsets against its own
 * transform of each file, which is not the text that ran.
 */
import { readFileSync } from 'node:fs';
import v8 from '@vitest/coverage-v8';

const asCompiled = async (file: string) => ({
  code: readFileSync(file, 'utf8'),
  map: JSON.parse(readFileSync(`${file}.map`, 'utf8')),
});

export default {
  ...v8,
  getProvider: async () => Object.assign(await v8.getProvider(), { transformFile: asCompiled }),
};
