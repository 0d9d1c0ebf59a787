import { html, type TemplateResult } from 'lit-html';
import { ignoreClosed } from '../engine-client.ts';

/** A button that saves a text as the file `name`. */
export function download(
  label: string,
  name: string,
  text: () => string | Promise<string>,
  isDisabled = false,
): TemplateResult {
  const save = async (): Promise<void> => {
    const href = URL.createObjectURL(new Blob([await text()]));
    Object.assign(document.createElement('a'), { href, download: name }).click();
    setTimeout(() => URL.revokeObjectURL(href), 10_000);
  };
  return html`<button ?disabled=${isDisabled} @click=${() => save().catch(ignoreClosed)}>${label}</button>`;
}
