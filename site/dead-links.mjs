/** Checks the links of a built site, including their anchors and the gallery, which VitePress does not check. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

const withoutScripts = (html) => html.replace(/(<script\b[^>]*>)[\s\S]*?<\/script>/g, '$1');
const idsIn = (html) => new Set([...html.matchAll(/<[^<>]*\sid="([^"]*)"/g)].map(([, id]) => id));

/** One line per link that points to a missing file or anchor, or to a path outside the site. */
export function deadLinks(folder) {
  const pages = readdirSync(folder, { recursive: true })
    .filter((name) => name.endsWith('.html'))
    .map((name) => ({
      name,
      file: join(folder, name),
      html: withoutScripts(readFileSync(join(folder, name), 'utf8')),
    }));
  const anchors = new Map(pages.map(({ file, html }) => [file, idsIn(html)]));
  const isAlive = (link, from) => {
    const url = new URL(link, pathToFileURL(from));
    const file = fileURLToPath(url) + (url.pathname.endsWith('/') ? 'index.html' : '');
    if (!file.startsWith(join(folder, '/')) || !statSync(file, { throwIfNoEntry: false })?.isFile()) return false;
    // The playground keeps its state in the fragment, as in #scene=2.
    return url.hash === '' || url.hash.includes('=') || anchors.get(file)?.has(decodeURIComponent(url.hash.slice(1)));
  };
  return pages.flatMap(({ name, file, html }) => {
    const links = [...html.matchAll(/<[^<>]*\s(?:href|src)="(?![a-z]+:|\/\/)([^"]*)"/g)].map(([, link]) => link);
    return [...new Set(links)].filter((link) => !isAlive(link, file)).map((link) => `${name}: ${link}`);
  });
}
