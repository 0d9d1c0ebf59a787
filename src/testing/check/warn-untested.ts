/** A test that passes prints nothing, so what it has left untested goes to the console, which test runners show. */
import { describeUntested } from '../../search/protocols/messages.ts';

export function warnUntested(
  name: string,
  { neverOccurred = [], neverRan = [] }: Partial<Record<'neverOccurred' | 'neverRan', readonly string[]>>,
  isComplete = true,
): void {
  const note = describeUntested(name, neverOccurred, neverRan, isComplete);
  if (note !== '') console.warn(note);
}
