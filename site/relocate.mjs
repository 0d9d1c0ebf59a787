/**
 * Makes the built site independent of its URL. VitePress needs an absolute base path at build time, so it is given a
 * placeholder. Here the placeholder becomes a relative path in HTML and CSS, and a value computed at load time in scripts.
 */
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, extname, join, relative, sep } from 'node:path';
import ts from 'typescript';

export const BASE_PLACEHOLDER = '/__site_base__/';

/** Wraps each string literal that contains the placeholder in a call that replaces it. */
function relocateScript(code) {
  const source = ts.createSourceFile('chunk.js', code, ts.ScriptTarget.Latest);
  let [relocated, copied] = ['', 0];
  const visit = (node) => {
    if (!ts.isStringLiteralLike(node) && !ts.isTemplateExpression(node)) return void ts.forEachChild(node, visit);
    const literal = node.getText(source);
    if (!literal.includes(BASE_PLACEHOLDER)) return;
    relocated += `${code.slice(copied, node.end)}.replaceAll("${BASE_PLACEHOLDER}",()=>siteBase)`;
    copied = node.end;
  };
  visit(source);
  return relocated + code.slice(copied);
}

/** The router changes the URL but keeps the navigation, so its relative links are resolved while they are still right. */
const PIN_LINKS = `<script>for(const a of document.querySelectorAll('a[href^="."]'))a.href=a.href</script>`;

/** `up`: the relative path from the file to the root of the site. */
const RELOCATE = {
  '.js': relocateScript,
  '.css': (css, up) => css.replaceAll(BASE_PLACEHOLDER, up),
  '.html': (html, up) =>
    html
      .replaceAll(BASE_PLACEHOLDER, up)
      .replace('</body>', `${PIN_LINKS}</body>`)
      .replace(/<meta charset[^>]*>/, `$&<script>var siteBase=new URL("${up}",location.href).pathname</script>`),
};

export function relocate(folder) {
  // A host serves this page at any depth, where relative paths cannot work.
  rmSync(join(folder, '404.html'));
  for (const name of readdirSync(folder, { recursive: true })) {
    const [file, change] = [join(folder, name), RELOCATE[extname(name)]];
    const text = change && readFileSync(file, 'utf8');
    if (!text?.includes(BASE_PLACEHOLDER)) continue;
    writeFileSync(file, change(text, `${relative(dirname(file), folder).split(sep).join('/') || '.'}/`));
  }
}
