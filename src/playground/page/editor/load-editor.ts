/** Runs the editor's script when it is first needed. The page's policy knows the script by its hash. */
import { unpackScript } from '../unpack-script.ts';
import { type CreateEditor, EDITOR_GLOBAL } from './editor-contract.ts';

let loaded: Promise<CreateEditor> | undefined;

async function load(packed: string): Promise<CreateEditor> {
  const textContent = await (await unpackScript(packed)).text();
  document.body.append(Object.assign(document.createElement('script'), { textContent }));
  return Reflect.get(globalThis, EDITOR_GLOBAL);
}

export function loadEditor(packed: string): Promise<CreateEditor> {
  loaded ??= load(packed);
  return loaded;
}
