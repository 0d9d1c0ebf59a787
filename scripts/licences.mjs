/** The licence texts that go with bundled libraries. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const PACKAGE_FOLDER = /^.*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+/;

/** @param {string[]} modules Absolute paths of the bundled modules. */
export function licencesOf(modules) {
  const packages = new Map(modules.map((module) => [PACKAGE_FOLDER.exec(module)?.[0], module]));
  packages.delete(undefined);
  return [...packages.keys()]
    .sort()
    .map((folder) => licenceOf(folder, packages.get(folder)))
    .join(`\n${'-'.repeat(80)}\n\n`);
}

function licenceOf(folder, module) {
  const { name, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const file = readdirSync(folder).find((each) => /^licen[cs]e/i.test(each));
  const text = file === undefined ? (noticeIn(module) ?? license) : readFileSync(join(folder, file), 'utf8');
  return `${name}\n\n${text.trim()}\n`;
}

/** seedrandom has no licence file, but a notice at the top of each module. */
const noticeIn = (module) =>
  /^\/\/ Copyright.*\n(?:\/\/.*\n)*/m.exec(readFileSync(module, 'utf8'))?.[0].replace(/^\/\/ ?/gm, '');
