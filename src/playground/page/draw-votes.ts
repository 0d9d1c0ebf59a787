/** The votes of an election: an arrow from each voter to its candidate, in the colour of the term, and the count beside the candidate. */
import { type SVGTemplateResult, svg } from 'lit-html';
import { termColour } from '../../report/term-colour.ts';
import type { CastVote } from '../lab/clip/clip.ts';
import { CENTRE } from './place-machines.ts';
import type { Spot } from './place-tiers.ts';

const CLEARANCE = 11;
/** A count gives way to the arrows, which come from the centre. */
const ASIDE = 32;

function drawArrow({ voter, candidate, term }: CastVote, spots: readonly Spot[]): SVGTemplateResult {
  const from = spots[voter];
  const to = spots[candidate];
  const degrees = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  const tip = Math.hypot(to.x - from.x, to.y - from.y) - to.r - CLEARANCE;
  return svg`<path class="vote" transform="translate(${from.x} ${from.y}) rotate(${degrees})" stroke=${termColour(term)}
    d="M${from.r + CLEARANCE} 0H${tip}m-10 -7l10 7l-10 7"></path>`;
}

/** `voters`: how many there are. */
export function drawVotes(votes: readonly CastVote[], spots: readonly Spot[], voters: number): SVGTemplateResult {
  const latest = new Map(votes.toSorted((a, b) => a.term - b.term).map(({ candidate, term }) => [candidate, term]));
  const current = votes.filter(({ candidate, term }) => latest.get(candidate) === term);
  const counts = [...latest].map(([candidate, term]) => {
    const { x, y, r } = spots[candidate];
    const count = current.filter((vote) => vote.candidate === candidate).length;
    // Above a machine is the only free side, except for the topmost one.
    const at =
      y < CENTRE.y - 100 ? { x: x + r + 68, y: y + 4 } : { x: x + (x < CENTRE.x ? -ASIDE : ASIDE), y: y - r - 13 };
    return svg`<text class="label tally" x=${at.x} y=${at.y} fill=${termColour(term)}>${count} of ${voters} votes</text>`;
  });
  return svg`${current.flatMap((vote) => (vote.voter === vote.candidate ? [] : drawArrow(vote, spots)))}${counts}`;
}
