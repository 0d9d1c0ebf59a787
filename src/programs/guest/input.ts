/** Standard input that has arrived before the program opened `process.stdin`, which loads the streams. */

export const input: { readonly early: (string | null)[]; deliver: ((text: string | null) => void) | undefined } = {
  early: [],
  deliver: undefined,
};

export function receiveInput(text: string | null): void {
  if (input.deliver === undefined) input.early.push(text);
  else input.deliver(text);
}
