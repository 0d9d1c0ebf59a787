/**
 * Gives a source file the per-module values that bundling would take away: `__dirname`, `import.meta.url`, `require.main` and strict
 * mode. No edit adds or removes a line.
 */
import { posix } from 'node:path';

/** The bundler drops `'use strict'` but keeps this statement, which is turned back afterwards. */
export const STRICT_MARK = '__useStrict__;';

const DIRECTIVE = /^((?:#!.*\n)?(?:\s|\/\/.*\n|\/\*(?:[^*]|\*(?!\/))*\*\/)*)(?:(['"])use strict\2;?)?/;

export interface AdaptedModule {
  readonly code: string;
  /** It is a CommonJS module without `'use strict'`. */
  readonly isSloppy: boolean;
  readonly isModule: boolean;
}

/** `path`: where the file lies in the simulated file system. */
export function adaptModule(source: string, path: string, isEntry: boolean): AdaptedModule {
  const places = { filename: path, dirname: posix.dirname(path) };
  const meta = { ...places, url: `file://${encodeURI(path)}`, main: isEntry };
  const code = source
    .replace(/\bimport\.meta\.(url|dirname|filename|main)\b/g, (_, key: keyof typeof meta) => JSON.stringify(meta[key]))
    .replace(/\brequire\.main\b/g, (same) => (isEntry ? 'module'.padEnd(same.length) : same))
    .replace(/(?<![.\w$])module\.parent\b(?!\s*=[^=])/g, (same) => (isEntry ? same : '(module.parent ?? {})'));
  const declarations = Object.entries(places)
    .filter(([name]) => code.includes(`__${name}`) && !new RegExp(`\\b(const|let|var)\\s+__${name}\\b`).test(code))
    .map(([name, value]) => `var __${name} = ${JSON.stringify(value)};`)
    .join('');
  const [prologue, comments, quote] = DIRECTIVE.exec(code) as RegExpExecArray;
  const isModule = /\.m[jt]s$|\.tsx?$/.test(path) || /^(?:import|export)\s/m.test(code);
  return {
    code: `${comments}${quote === undefined ? '' : STRICT_MARK}${declarations}${code.slice(prologue.length)}`,
    isSloppy: quote === undefined && !isModule,
    isModule,
  };
}
