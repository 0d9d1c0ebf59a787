/** Makes each section of the reference readable on its own: it gets its introduction, and defines the project's terms that it uses. */
import { sectionsOf } from './markdown.mjs';

const INTRODUCTIONS = new Map(
  sectionsOf('introductions.txt').flatMap(([places, paragraph]) => places.split(', ').map((at) => [at, paragraph])),
);

/** The pattern of a term, its definition, and the sections in which the word means something else or is defined already. */
const TERMS = [
  [
    /(?<!connection |config |one |\.)\bpools?\b(?! exhausted)/i,
    'A *pool* is a service of interchangeable servers behind a load balancer.',
  ],
  [/\bbatch clusters?\b/i, 'A *batch cluster* is a service that schedules the tasks of jobs on its nodes.'],
  [/\bworker groups?\b/i, 'A *worker group* is a service whose workers elect a leader by taking a lock.'],
  [/\belection recipe\b/i, 'An *election recipe* is the algorithm for taking and keeping that lock.'],
  [/\b(a|of|for|or) stores?\b/i, 'A *store* is a replicated key-value database.', /^sharded-store/],
  [
    /\b(replication |the )schemes?\b/i,
    'A *replication scheme* is a way to replicate data other than Raft and Multi-Paxos, such as primary-backup.',
  ],
  [/\bquorum store\b/i, 'A *quorum store* uses leaderless replication, as Dynamo does.'],
  [
    /\b(for a|a|and|which|the|than|clients,) probes?\b/i,
    'A *probe* is a monitoring client that sends a request from each zone at a fixed interval.',
    /^(detection|balancers|invariants|clients\/Keys of)/,
  ],
  [/\bscripted client\b/i, 'A *scripted client* sends a fixed list of requests at set times.', /^clients/],
  [
    /\b(end of|after|during|start of) the warm-up\b/i,
    'The *warm-up* is the first part of a simulation, before measuring starts.',
    /startUp|file\/Keys/,
  ],
  [/\bvariants?\b/i, 'A *variant* is one version of the scenario that `fivenines compare` runs.', /^traces/],
  [/\bhunts?\b/i, 'A *hunt* searches for bugs by running many simulations with random faults.'],
  [/\bincarnation\b/i, 'An *incarnation* lasts from one start of a process to its next crash or stop.'],
  [/\badmin operations?\b/i, 'An *admin operation* is an action of an operator that the scenario schedules.'],
  [/\b(when|until) healed\b|\bfault heals\b/i, 'A fault is *healed* when it ends.'],
];

const isProse = (block) => !/^(\||- |```|The same as in )/.test(block);

/** `blocks` with a paragraph that opens the section extended, or else added. A description of an entry stays in front. */
function openedWith(sentences, blocks) {
  if (sentences.length === 0) return blocks;
  const [first, ...rest] = blocks;
  if (isProse(first) && !first.endsWith(':')) return [[first, ...sentences].join(' '), ...rest];
  return [sentences.join(' '), ...blocks];
}

/** Returns a function from a section of this page, as `[heading, ...blocks]`, to that section with its explanations. */
export const explainTerms =
  (page) =>
  ([heading, ...body]) => {
    if (heading === 'Example') return [heading, ...body];
    const place = `${page}/${heading}`;
    const introduction =
      INTRODUCTIONS.get(place) ?? INTRODUCTIONS.get(`*/${heading}`) ?? INTRODUCTIONS.get(`${page}/*`);
    const blocks = body.filter(Boolean).flatMap((block) => (block.startsWith('```') ? [block] : block.split('\n\n')));
    const all = [introduction ?? '', ...blocks].join('\n');
    const prose = all.replace(/```[\s\S]*?```|`[^`]*`|\]\([^)]*\)|^- Source: .*/gm, '§');
    const definitions = TERMS.filter(([pattern, definition, except]) => {
      const [emphasised] = /\*[^*]+\*/.exec(definition);
      return pattern.test(prose) && !all.includes(emphasised) && !except?.test(place);
    }).map(([, definition]) => definition);
    return [heading, ...openedWith([introduction, ...definitions].filter(Boolean), blocks)];
  };
