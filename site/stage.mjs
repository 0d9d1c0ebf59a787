/** Copies the pages, and the files that they link to, into the folder that VitePress reads. */
import { cpSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, extname, join, posix } from 'node:path';
import { sitePath } from './pages.mjs';

/** Code, which is left alone, or the relative target of a link. */
const CODE_OR_LINK = /^ *```[\s\S]*?^ *```|`[^`\n]*`|(?<=\]\()(?![a-z]+:)([^)#\s]+)/gm;
const IMAGE = /\.(png|jpe?g|gif|svg|webp)$/;
const LANGUAGES = ['ts', 'js', 'json', 'yaml', 'sh'];

export function writePage(file, text) {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

/** A page that shows a source file, or the names in a folder. */
function sourcePage(root, path) {
  const file = join(root, path);
  const content = statSync(file).isDirectory() ? readdirSync(file).sort().join('\n') : readFileSync(file, 'utf8');
  const language = LANGUAGES.find((each) => extname(path).replace('.mjs', '.js') === `.${each}`) ?? 'text';
  const fence = '`'.repeat(8);
  return `---\nsearch: false\nsidebar: false\naside: false\n---\n\n# ${path}\n\n${fence}${language}\n${content.trimEnd()}\n${fence}\n`;
}

/** Throws if a page links to a file that is not in the project. */
export function stagePages(root, pages, folder) {
  const dead = [];
  /** Stages what a link points to, and returns its path on the site. */
  const stageTarget = (path) => {
    if (pages.some((page) => page.path === path)) return sitePath(path);
    if (IMAGE.test(path)) {
      cpSync(join(root, path), join(folder, path));
      return path;
    }
    const shown = `source/${path.replace(/(^|\/)\./g, '$1')}.md`;
    writePage(join(folder, shown), sourcePage(root, path));
    return shown;
  };
  for (const { path, text } of pages) {
    const from = posix.dirname(path);
    const staged = text.replace(CODE_OR_LINK, (match, link) => {
      if (link === undefined) return match;
      const target = posix.join(from, link).replace(/\/$/, '');
      if (!target.startsWith('..') && statSync(join(root, target), { throwIfNoEntry: false }))
        return `./${posix.relative(from, stageTarget(target))}`;
      dead.push(`${path}: ${link}`);
      return match;
    });
    writePage(join(folder, sitePath(path)), staged);
  }
  if (dead.length > 0) throw new Error(`dead links:\n${dead.join('\n')}`);
}
