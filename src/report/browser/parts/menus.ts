/** Labelled menus and checkboxes. */

export type MenuOption = readonly [value: number, text: string];

function labelled(text: string, control: HTMLElement, isBox: boolean): HTMLElement {
  const label = document.createElement('label');
  const words = document.createElement('span');
  words.textContent = text;
  label.classList.toggle('box', isBox);
  label.append(...(isBox ? [control, words] : [words, control]));
  return label;
}

export function menu(
  id: string,
  text: string,
  options: readonly MenuOption[],
  chosen: number,
  choose: (value: number) => void,
): HTMLElement {
  const select = Object.assign(document.createElement('select'), { id });
  select.append(...options.map(([value, name]) => new Option(name, String(value), false, value === chosen)));
  select.addEventListener('change', () => choose(Number(select.value)));
  return labelled(text, select, false);
}

export function checkbox(id: string, text: string, checked: boolean, choose: (checked: boolean) => void): HTMLElement {
  const input = Object.assign(document.createElement('input'), { id, type: 'checkbox', checked });
  input.addEventListener('change', () => choose(input.checked));
  return labelled(text, input, true);
}

/** Replaces the controls of an element. The one that had the focus keeps it. */
export function setControls(parent: HTMLElement, controls: readonly (HTMLElement | false)[]): void {
  const focused = parent.contains(document.activeElement) ? document.activeElement?.id : undefined;
  parent.replaceChildren(...controls.filter((control) => control !== false));
  if (focused) document.getElementById(focused)?.focus();
}
