/**
 * `lesson`: the steps by which the playground guides a reader through the run. A lesson changes nothing in the run, so it is no part
 * of `Scenario`: `parseScenario` returns it separately, and `playground/lesson/` finds the event of each step.
 */

import { nearestName } from '../../core/nearest-name.ts';
import { listOf } from '../decode/collections.ts';
import { quantity } from '../decode/quantity.ts';
import { optional, record, required } from '../decode/record.ts';
import { references, text } from '../decode/scalars.ts';
import { attempted, type Decoded, expectMap, located, refine, type Shape } from '../decode/shape.ts';
import { messages as commonMessages } from '../messages.ts';
import { oneOf, quote, say } from '../problems/phrases.ts';
import type { Reporter } from '../problems/reporter.ts';
import type { Scenario } from '../scenario.ts';
import type { TreeNode } from '../yaml/tree.ts';

const STEPS_MAX = 100;

/** What `highlight` takes besides the names of nodes, clients and services. */
export const LESSON_TOPICS = ['terms', 'timeouts', 'messages', 'logs', 'timeline'] as const;

const messages = {
  stepCount: (count: number) =>
    say('out-of-range', `the lesson has ${count} steps`, { expected: `1 to ${STEPS_MAX} steps` }),
  fewChoices: () => say('out-of-range', 'a prediction needs choices', { expected: 'at least two different choices' }),
  notAChoice: (answer: string, choices: readonly string[]) =>
    say(
      'unknown-reference',
      `the answer ${quote(answer)} is not among the choices`,
      oneOf(choices, nearestName(answer, choices)),
    ),
  predictAndDo: () =>
    say('conflict', 'a step cannot have both `predict` and `do`', { expected: 'a step for each of them' }),
  endsWithAction: () =>
    say('conflict', 'the last step cannot ask for an action', { expected: 'a further step that shows its effect' }),
  onlyWith: (key: string, others: readonly string[]) =>
    say('conflict', `\`${key}\` has no meaning here`, { expected: `it only beside ${others.join(', ')}` }),
};

/** A mapping with exactly one of `keys`. `qualifiers`: each further key, and the keys beside which it may stand. */
const withOneOf = <T>(
  what: string,
  keys: readonly string[],
  qualifiers: Readonly<Record<string, readonly string[]>>,
  shape: Shape<T>,
): Shape<T> =>
  refine(shape, (value, node, reporter) => {
    const entries = node.type === 'map' ? node.entries : [];
    const [first, second] = entries.filter(({ key }) => keys.includes(key.text));
    if (first === undefined) {
      if (!attempted(node, keys, Object.keys(qualifiers)))
        reporter.report(node, commonMessages.oneOfNeeded(what, keys));
      return undefined;
    }
    if (second !== undefined) reporter.report(second.key, commonMessages.onlyOneOf(what, first.key.text));
    for (const { key } of entries) {
      const allowed = Object.hasOwn(qualifiers, key.text) ? qualifiers[key.text] : keys;
      if (!allowed.includes(first.key.text)) reporter.report(key, messages.onlyWith(key.text, allowed));
    }
    return value;
  });

const nodeName = located(text('the name of a node'));

const OF_NODES = ['state', 'logged', 'committed', 'load'];
const COUNTED = [...OF_NODES, 'sent', 'arrived'];

const untilShape = withOneOf(
  'event',
  [...COUNTED, 'answered', 'time'],
  { node: COUNTED, count: COUNTED, service: OF_NODES, term: ['state'] },
  record('an event such as {state: leader, node: n2}', {
    state: optional(
      text('a state such as leader'),
      'pause when a node is in this state: candidate, leader, ready, down, …',
    ),
    logged: optional(text('an entry such as x=1'), 'pause when a replica has this entry in its log, written like x=1'),
    committed: optional(
      text('an entry such as x=1'),
      'pause when a replica knows that this log entry, written like x=1, is committed',
    ),
    load: optional(quantity('integer', { min: 1 }), 'pause when a server has at least this many requests at once'),
    sent: optional(text('a kind of message such as append'), 'pause when a node sends a message of this kind'),
    arrived: optional(text('a kind of message such as append'), 'pause when a message of this kind reaches a node'),
    answered: optional(
      located(text('the name of a client')),
      'pause when a call of this client ends; the calls that the reader makes on the page come from a built-in client named `you`',
    ),
    time: optional(quantity('duration'), 'pause at this simulated time'),
    node: optional(nodeName, 'only events at this node pause the run'),
    service: optional(located(text('the name of a service')), 'only events at the nodes of this service pause the run'),
    term: optional(
      quantity('integer', { min: 0 }),
      'with `state`: pause only if the node is in that state in this Raft term or Paxos ballot',
    ),
    count: optional(quantity('integer', { min: 1 }), 'how many nodes or messages must meet the condition (default: 1)'),
  }),
);

const predictShape = refine(
  record('a prediction such as {question: Who wins?, choices: [n1, n2], answer: n2, because: …}', {
    question: required(text('a question'), 'what the reader is asked'),
    choices: required(listOf('a list of answers', text('an answer')), 'the answers to choose from'),
    answer: required(located(text('one of the choices')), 'the right choice'),
    because: required(text('a sentence or two'), 'the explanation, shown after any choice'),
  }),
  ({ answer, ...rest }, node, reporter) => {
    const choices = [...new Set(rest.choices)];
    if (choices.length < 2) reporter.report(node, messages.fewChoices());
    else if (!choices.includes(answer.value)) reporter.report(answer.node, messages.notAChoice(answer.value, choices));
    return { ...rest, choices, answer: answer.value };
  },
);

const settingValue = text('a value');

/** Like `mapOf`, but its keys are paths. */
const settingsShape: Shape<readonly (readonly [path: string, value: string])[]> = {
  what: 'settings such as {services.web.balancer: random}',
  schema: (definitions) => ({ type: 'object', additionalProperties: settingValue.schema(definitions) }),
  decode(node, reporter) {
    const entries = expectMap(node, settingsShape.what, reporter)?.entries;
    if (entries?.length === 0) reporter.report(node, commonMessages.oneOfNeeded('setting', ['PATH: VALUE']));
    return entries?.map(({ key, value }) => [key.text, settingValue.decode(value, reporter) ?? ''] as const);
  },
};

const doShape = withOneOf(
  'action',
  ['crash', 'pause', 'isolate', 'heal', 'write', 'read', 'set'],
  { value: ['write'], via: ['write', 'read'] },
  record('an action such as {crash: n2}', {
    crash: optional(nodeName, 'crash this node'),
    pause: optional(nodeName, 'pause this node'),
    isolate: optional(nodeName, 'cut this node off'),
    heal: optional(nodeName, 'end the latest fault of this node: restart, resume or reconnect it'),
    write: optional(
      text('a key'),
      "write this data key in the scenario's first replicated store, on behalf of the reader",
    ),
    read: optional(
      text('a key'),
      "read this data key from the scenario's first replicated store, on behalf of the reader",
    ),
    value: optional(quantity('integer', { min: 0 }), 'the value to write (default: a new number)'),
    via: optional(nodeName, 'the replica to which the read or write is sent first'),
    set: optional(
      settingsShape,
      'change these settings of the scenario, each named by its path such as services.web.instances. The simulation is then repeated from the start up to this moment',
    ),
  }),
);

const stepShape = refine(
  record('a step such as {until: {state: leader}, say: A leader is elected.}', {
    until: optional(
      located(untilShape),
      'the event at which the run pauses for this step (default: the step is shown at once, at the same simulated time)',
    ),
    wait: optional(
      quantity('duration'),
      'how long the simulation continues after the event in `until`, before it pauses',
    ),
    title: optional(text('a few words'), 'the heading of the step'),
    say: required(
      text('a sentence or two'),
      'the text that the step shows; a word between asterisks is displayed as a new term',
    ),
    highlight: optional(
      references('a name or a list of names'),
      `what the page highlights: names of nodes, clients or services, or these parts of the display: ${LESSON_TOPICS.join(', ')}`,
    ),
    predict: optional(predictShape, 'a question that the reader answers before the run goes on'),
    do: optional(located(doShape), 'an action that the reader takes before the run goes on'),
  }),
  (step, node, reporter) => {
    if (step.predict !== undefined && step.do !== undefined) reporter.report(node, messages.predictAndDo());
    return { ...step, node };
  },
);

export const lessonShape = refine(listOf('a list of steps', stepShape), (steps, node, reporter) => {
  const count = node.type === 'list' ? node.items.length : 0;
  if (count === 0 || count > STEPS_MAX) reporter.report(node.key ?? node, messages.stepCount(count));
  const last = steps.length === count ? steps.at(-1)?.do : undefined;
  if (last !== undefined) reporter.report(last.node, messages.endsWithAction());
  return steps;
});

/** A step as it is written, with the positions of its parts in the file. */
export type LessonStep = Decoded<typeof stepShape>;
export type LessonEvent = Decoded<typeof untilShape>;
export type LessonAction = Decoded<typeof doShape>;

/** The client that makes the reader's calls. */
export const READER = 'you';

/** Reports the names in a lesson that the scenario does not have. */
export function checkLesson(steps: readonly LessonStep[], scenario: Scenario, reporter: Reporter): void {
  const nodes = scenario.topology.nodes.filter(({ role }) => role === 'server').map(({ name }) => name);
  const services = scenario.services.map(({ name }) => name);
  const clients = [...scenario.clients.map(({ name }) => name), READER];
  const check = (what: string, known: readonly string[], name?: { value: string; node: TreeNode }): void => {
    if (name === undefined || known.includes(name.value)) return;
    reporter.report(
      name.node,
      commonMessages.unknownReference(what, name.value, nearestName(name.value, known), known),
    );
  };
  const visible = [...LESSON_TOPICS, ...services, ...clients, ...nodes];
  for (const { until, highlight = [], do: action } of steps) {
    check('node', nodes, until?.value.node);
    check('service', services, until?.value.service);
    check('client', clients, until?.value.answered);
    for (const key of ['crash', 'pause', 'isolate', 'heal', 'via'] as const) check('node', nodes, action?.value[key]);
    for (const node of highlight) check('node, client, service or topic', visible, { value: node.text, node });
  }
}
