/** A model of a stack, for checking histories: `fivenines linearizable FILE --plugin stack.ts --model stack`. */
import type { HistoryValue, Plugin, SequentialSpecification } from 'fivenines';

export const stack: SequentialSpecification<readonly HistoryValue[]> = {
  name: 'stack',
  summary: 'stacks with push, pop and top',
  initial: [],
  operations: {
    push: (items, value) => ({ state: [...items, value] }),
    pop: (items) => ({ state: items.slice(0, -1), answer: items.at(-1) }),
  },
  queries: { top: (items) => items.at(-1) },
};

export default (({ registerModel }) => registerModel(stack)) satisfies Plugin;
