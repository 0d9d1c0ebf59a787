/**
 * The API reference: one page per entry point of the package, from the doc comments in its built declarations. TypeDoc needs
 * the compiler API, which TypeScript 7 does not have, so this folder installs TypeScript 6.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Application } from 'typedoc';
import { writePage } from './stage.mjs';

const LAYOUT = {
  router: 'module',
  readme: 'none',
  entryFileName: 'index',
  disableSources: true,
  groupOrder: ['Functions', 'Variables', 'Classes', '*'],
  hidePageHeader: true,
  hideBreadcrumbs: true,
  useCodeBlocks: true,
  useHTMLAnchors: true,
  parametersFormat: 'table',
  interfacePropertiesFormat: 'table',
  classPropertiesFormat: 'table',
  typeAliasPropertiesFormat: 'table',
  typeDeclarationFormat: 'table',
  tableColumnSettings: { hideInherited: true, hideOverrides: true, hideModifiers: true },
};

/** Writes the pages to `folder`/api and returns their sidebar section. */
export async function writeApiPages(root, folder) {
  const { name, exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const entries = Object.entries(exports)
    .filter(([, { types }]) => types !== undefined)
    .map(([subpath, { types }]) => ({ specifier: name + subpath.slice(1), file: join(root, types) }));
  const files = entries.map(({ file }) => file);
  const tsconfig = join(folder, 'tsconfig.api.json');
  writePage(tsconfig, JSON.stringify({ extends: join(root, 'tsconfig.json'), include: [], files }));
  const app = await Application.bootstrapWithPlugins({
    ...LAYOUT,
    plugin: [fileURLToPath(import.meta.resolve('typedoc-plugin-markdown'))],
    name: 'API reference',
    entryPoints: files,
    tsconfig,
    skipErrorChecking: true,
    excludePrivate: true,
    excludeExternals: true,
    logLevel: 'Warn',
    out: join(folder, 'api'),
  });
  const project = await app.convert();
  if (project === undefined) throw new Error('TypeDoc could not read the declarations in dist/');
  for (const module of project.children) {
    const { specifier } = entries.find(
      ({ file }) =>
        file.endsWith(join('dist', `${module.name}.d.ts`)) || file.endsWith(join('dist', module.name, 'index.d.ts')),
    );
    module.name = specifier;
  }
  await app.generateOutputs(project);
  const items = entries.map(({ specifier }) => ({ text: specifier, link: `/api/${specifier}.md` }));
  return { text: 'API', collapsed: true, items: [{ text: 'Overview', link: '/api/index.md' }, ...items] };
}
