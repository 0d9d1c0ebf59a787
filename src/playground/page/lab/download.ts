import { html, type TemplateResult } from 'lit-html';
import { download as saveFile } from '../../../report/browser/parts/download.ts';
import { ignoreClosed } from '../engine-client.ts';

/** A button that saves its content as the file `name`. */
export function download(
  label: string,
  name: string,
  content: () => string | Promise<string | Blob>,
  isDisabled = false,
): TemplateResult {
  const save = async (): Promise<void> => saveFile(name, '', await content());
  return html`<button ?disabled=${isDisabled} @click=${() => save().catch(ignoreClosed)}>${label}</button>`;
}
