/** A *protocol lab* is a protocol definition with one function left open. A student writes that function, the *rule*, and a search tests it. */
import type { DrawnFields } from '../../../report/walkthrough/walkthrough.ts';
import { demand, demandNames, isMapping, validSystem } from '../define-system.ts';
import { MISUSE } from '../messages.ts';
import { propertiesOf } from '../properties.ts';
import type { SystemDefinition } from '../system.ts';

export interface ProtocolLab<Rule extends (...given: never[]) => unknown = (...given: unknown[]) => unknown> {
  /** The lab's question. */
  readonly title: string;
  /** The task, in a few sentences. */
  readonly description: string;
  /** Returns the definition from `defineSystem` that calls this rule. It is called again at every start of a node. */
  system(rule: Rule): object;
  readonly rule: {
    /** The name under which a student's file exports the function. */
    readonly name: string;
    readonly parameters: readonly string[];
    /** The only results that it may have. Default: any but `undefined`. */
    readonly returns?: readonly unknown[];
  };
  /** The file that a student starts from. */
  readonly starter: string;
  /** A right rule without state. A counterexample then marks only decisions that differ from it. It has no part in the verdict, and is in the page's source. */
  readonly solution?: Rule;
  /** What the arguments hold, by path: `{ 'me.term': 'the current term' }`. */
  readonly fields?: Readonly<Record<string, string>>;
  /** What each property requires, by its name. Default: its name. */
  readonly properties?: Readonly<Record<string, string>>;
  /** The fields of a node's state that the page draws, as in `{ term: 'currentTerm' }`. */
  readonly draws?: DrawnFields;
  /** The page shows them one at a time, on request. */
  readonly hints?: readonly string[];
  /** The page shows it once a rule has passed. */
  readonly explanation?: string;
  /** The files that the page shows as the whole protocol, relative to the lab's file. Default: the lab's file. */
  readonly sources?: readonly string[];
  /** The runs that a rule must survive. Default: 5,000. */
  readonly runs?: number;
}

/** As `checkSystem`. */
export const DEFAULT_LAB_RUNS = 5000;

const KEYS: readonly (keyof ProtocolLab)[] = [
  'title',
  'description',
  'system',
  'rule',
  'starter',
  'solution',
  'fields',
  'properties',
  'draws',
  'hints',
  'explanation',
  'sources',
  'runs',
];

const isText = (value: unknown): value is string => typeof value === 'string';
const isName = (value: unknown): boolean => isText(value) && /^[a-z_]\w*$/i.test(value);
const areTexts = (value: unknown): boolean => Array.isArray(value) && value.every(isText);

/** Returns its argument. Throws a TypeError that says what is wrong with it. */
export function defineLab<Rule extends (...given: never[]) => unknown>(lab: ProtocolLab<Rule>): ProtocolLab<Rule> {
  validLab(lab);
  return lab;
}

/** Throws BadSystem. */
export function validLab(given: unknown): ProtocolLab {
  demand(isMapping(given), MISUSE.expected('a lab', 'an object with title, description, system, rule and starter'));
  demandNames('a lab', Object.keys(given), KEYS);
  const lab = given as ProtocolLab;
  const { title, description, starter, explanation = '', hints = [], sources = [], runs = DEFAULT_LAB_RUNS } = lab;
  const { fields = {}, properties = {}, draws = {} } = lab;
  for (const [key, text] of Object.entries({ title, description, starter, explanation }))
    demand(isText(text), MISUSE.expected(key, 'a text'));
  for (const [key, list] of Object.entries({ hints, sources }))
    demand(areTexts(list), MISUSE.expected(key, 'a list of texts'));
  for (const [key, texts] of Object.entries({ fields, properties, draws }))
    demand(isMapping(texts) && areTexts(Object.values(texts)), MISUSE.expected(key, 'texts by name'));
  demand(Number.isSafeInteger(runs) && runs > 0, MISUSE.expected('runs', 'a whole number from 1 on'));
  demandNames('draws', Object.keys(draws), ['term', 'log', 'committed']);
  demand(lab.solution === undefined || typeof lab.solution === 'function', MISUSE.expected('solution', 'a function'));
  checkRule(lab);
  demand(
    typeof lab.system === 'function',
    MISUSE.expected('system', 'a function from a rule to a protocol definition'),
  );
  demandNames('properties', Object.keys(properties), propertiesOf(outlineOf(lab)));
  return lab;
}

function checkRule({ rule }: ProtocolLab): void {
  demand(isMapping(rule), MISUSE.expected('rule', "an object such as { name: 'decide', parameters: ['votes'] }"));
  demandNames('rule', Object.keys(rule), ['name', 'parameters', 'returns']);
  const { name, parameters, returns = [true] } = rule;
  demand(isName(name), MISUSE.expected('rule.name', 'the name of a function'));
  demand(Array.isArray(parameters) && parameters.every(isName), MISUSE.expected('rule.parameters', 'a list of names'));
  demand(Array.isArray(returns) && returns.length > 0, MISUSE.expected('rule.returns', 'a list that is not empty'));
}

/** The lab's definition without a rule: its name, nodes and properties. */
export const outlineOf = (lab: ProtocolLab): SystemDefinition =>
  validSystem(
    lab.system(() => {
      throw new TypeError(MISUSE.ruleOutsideNode);
    }),
  );
