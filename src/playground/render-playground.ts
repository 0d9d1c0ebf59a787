/**
 * The playground as one HTML file that works offline. Its policy lets its own scripts run, and the worker that they make of what
 * is in the page; nothing is fetched and nothing leaves.
 */

import { renderDocument } from '../report/html/document.ts';
import { html } from '../report/html/html.ts';
import type { Licence } from '../report/html/licences.ts';
import { PAGE_STYLE } from '../report/html/page-style.ts';
import { WALKTHROUGH_STYLE } from '../report/walkthrough/walkthrough-style.ts';
import { EMBEDDED_DATA_ID, type EmbeddedData } from './embedded-data.ts';
import { LAB_STYLE } from './lab/lab-style.ts';
import { PLAYGROUND_STYLE } from './playground-style.ts';
import { RULE_LAB_STYLE } from './rule-lab/rule-lab-style.ts';

export interface PlaygroundCode {
  /** The page's own code, a classic script. */
  readonly script: string;
  /** The unpacked code of `data.editor`. */
  readonly editor?: string;
  /** Also those of the packed code in the data. */
  readonly licences: readonly Licence[];
}

/** Without comments and needless spaces. No string in the styles has punctuation. */
const compact = (style: string): string => style.replace(/\/\*.*?\*\//g, '').replace(/\s*([{};,])\s*|(:) /g, '$1$2');

export function renderPlayground(data: EmbeddedData, { script, editor, licences }: PlaygroundCode): Promise<string> {
  const { scenes, ruleLabs, version } = data;
  const [only, ...others] = [...scenes, ...(ruleLabs?.labs ?? [])];
  const hasLab = ruleLabs !== undefined || scenes.some(({ lab }) => lab !== undefined);
  return renderDocument({
    title: others.length === 0 ? only.title : 'A cluster to play with',
    style: compact(
      PAGE_STYLE + PLAYGROUND_STYLE + (hasLab ? LAB_STYLE : '') + (ruleLabs ? WALKTHROUGH_STYLE + RULE_LAB_STYLE : ''),
    ),
    content: html`<div id="play"><h1>${others.length === 0 ? only.title : 'fivenines'}</h1>
<p>This page simulates a cluster, and needs scripts for that.</p></div>`,
    footer: `Written by fivenines ${version}. The simulation runs in this page and makes no network requests.`,
    scripts: [script],
    laterScripts: editor === undefined ? [] : [editor],
    licences,
    data: { id: EMBEDDED_DATA_ID, value: data },
    worker: true,
  });
}
