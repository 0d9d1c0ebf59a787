/** Makes bytecode of the modules in dist/program/, for this version of Node: see node/precompiled.ts. */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { setFlagsFromString } from 'node:v8';
import { Script } from 'node:vm';
import { init, parse } from 'es-module-lexer';
import { bytecodeOf, isPrecompiled, scriptOf } from '../dist/node/precompiled.js';
import { tuneEngine } from '../dist/node/tune-engine.js';

/** Later versions keep what they have compiled by themselves. */
const IS_NEEDED = process.versions.node.startsWith('20.');

/** For this very engine, if it needs any. */
export const hasBytecode = (module) => !IS_NEEDED || isPrecompiled(module);

const META = -2;
const STATIC = -1;

/** `import a, { b as c } from "d"`, or an export from elsewhere, as a declaration. */
function declaration(statement, specifier) {
  const [, usual, all, named = ''] = /^(?:im|ex)port\s*([\w$]+)?,?\s*(?:\* as ([\w$]+)|\{([^}]*)\})?/.exec(statement);
  const module = `await $load(${JSON.stringify(specifier)})`;
  const names = `{${usual === undefined ? '' : ` default: ${usual},`}${named.replaceAll(' as ', ': ')}}`;
  return all === undefined ? `const ${names} = ${module}` : `const ${all} = ${module}, ${names} = ${all}`;
}

/** As rolldown writes modules: imports first, one list of exports last. Lines stay where they are, for traces of the stack. */
function asFunction(text) {
  const [imports, exports] = parse(text);
  let body = text.replace(/\nexport \{[^}]*\};\s*$/, '');
  for (const { d: kind, ss: start, se: end, n: specifier } of imports.toSorted((a, b) => b.ss - a.ss)) {
    const before = body.slice(0, start);
    if (kind === STATIC) body = before + declaration(text.slice(start, end), specifier) + body.slice(end);
    else if (kind === META) body = `${before}$meta${body.slice(end)}`;
    else body = `${before}$load${body.slice(start + 'import'.length)}`;
  }
  const exported = exports.map(({ n, ln = n }) => `${n}: ${ln}`).join(', ');
  return `(async function ($load, $meta) { "use strict"; ${body}\nreturn { ${exported} }; })`;
}

/** `modules`: URLs of files that do not import each other in a circle. */
export async function precompile(modules) {
  const folder = new URL('.', scriptOf(modules[0]));
  rmSync(folder, { recursive: true, force: true });
  if (!IS_NEEDED) return;
  mkdirSync(folder);
  await init;
  // Every function at once, and not when it is first called.
  setFlagsFromString('--no-lazy');
  const scripts = modules.map((module) => {
    const text = asFunction(readFileSync(module, 'utf8'));
    writeFileSync(scriptOf(module), text, 'utf16le');
    return new Script(text, { filename: module.href });
  });
  setFlagsFromString('--lazy');
  const write = () => {
    for (const [i, module] of modules.entries()) writeFileSync(bytecodeOf(module), scripts[i].createCachedData());
  };
  // Some are loaded before the engine is tuned, and some after.
  write();
  tuneEngine();
  write();
}
