/**
 * A filter that selects rows: `{metric_name: http_reqs}`, `{status: [200, 204]}`, `{priority: ">= 9"}`, `{user: "!=
 * probe"}`.
 */

export interface ColumnFilter {
  /** As the scenario names it. */
  readonly column: string;
  readonly at: number;
  passes(field: string): boolean;
  /** A sample of the column's values, for messages. */
  readonly seen: Set<string>;
  /** The number of rows that the filter excluded. */
  left: number;
}

const SEEN_MAX = 100;
const COMPARISON = /^(!=|>=|<=|>|<)\s*(.*)$/s;

const isNumber = (text: string): boolean => /^[+-]?(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?$/.test(text);

/** `200` and `200.0` are the same, `a` and `A` are not. */
const equal = (a: string, b: string): boolean => a === b || (isNumber(a) && isNumber(b) && Number(a) === Number(b));

const condition = (written: string): ((field: string) => boolean) => {
  const [, operator, value] = COMPARISON.exec(written) ?? [];
  if (operator === undefined) return (field) => equal(field, written);
  if (operator === '!=') return (field) => !equal(field, value);
  const bound = Number(value);
  const holds = {
    '>': (number: number) => number > bound,
    '>=': (number: number) => number >= bound,
    '<': (number: number) => number < bound,
    '<=': (number: number) => number <= bound,
  }[operator as '>' | '>=' | '<' | '<='];
  return (field) => isNumber(field) && holds(Number(field));
};

/** Whether `> x` compares with a number. */
export const isCondition = (written: string): boolean => {
  const [, operator, value] = COMPARISON.exec(written) ?? [];
  return operator === undefined || operator === '!=' || isNumber(value);
};

/** A row passes if its field meets one of `values`. */
export const columnFilter = (column: string, at: number, values: readonly string[]): ColumnFilter => {
  const conditions = values.map(condition);
  const seen = new Set<string>();
  // Columns repeat few values, so cache the result for the previous one.
  let last: string | undefined;
  let passed = false;
  return {
    column,
    at,
    seen,
    left: 0,
    passes(field) {
      if (field === last) return passed;
      last = field;
      const trimmed = field.trim();
      if (seen.size < SEEN_MAX) seen.add(trimmed);
      passed = conditions.some((holds) => holds(trimmed));
      return passed;
    },
  };
};
