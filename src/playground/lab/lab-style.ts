/** Pixels of the column beside the pictures, and of the gap before it. */
export const SIDE_WIDTH = { plain: 260, withEditor: 430 } as const;
export const SIDE_GAP = 40;

/** What a lab adds to the style of the playground. */
export const LAB_STYLE = `
.prediction { margin-top: 0.8rem; padding: 0.6rem 0.9rem; background: var(--wash); border-radius: 8px; font-size: 0.9375rem; line-height: 1.45; outline: none; }
.prediction p { margin: 0; max-width: none; }
.prediction .choices { gap: 0.6rem; margin: 0.7rem 0 0.3rem; }
.lab { display: grid; grid-template-columns: minmax(0, 1fr); gap: 0.8rem ${SIDE_GAP}px; margin-top: 0.9rem; }
.lab .answer { max-width: none; min-height: 2.8em; margin: 0 0 0.4rem; line-height: 1.4; font-weight: 600; }
.lab figure { margin: 0; }
.lab figcaption { max-width: none; margin-top: 0.3rem; font-size: 0.8125rem; }
.lab .plot svg { max-width: 100%; height: auto; }
.lab [data-variant] { cursor: pointer; }
.lab.stale .plot, .lab.stale table { opacity: 0.35; }
.lab select { max-width: 100%; padding: 0.35rem 0.5rem; font: inherit; color: var(--ink); background: var(--card); border: 1px solid var(--line); border-radius: 7px; }
.lab input { margin: 0; accent-color: var(--accent); }
.lab-controls { display: grid; grid-template-columns: minmax(0, 1fr); gap: 0.4rem; align-content: start; font-size: 0.9375rem; }
.lab .setting { display: grid; grid-template-columns: minmax(0, 1fr); }
.lab .setting input { min-height: 2rem; }
.lab fieldset { display: flex; flex-wrap: wrap; gap: 0 1.1rem; min-width: 0; margin: 0; padding: 0; border: 0; }
.lab legend { padding: 0; }
.lab fieldset label { display: flex; align-items: center; gap: 0.45rem; min-height: 2rem; }
.lab table { overflow-wrap: normal; }
.lab th { white-space: normal; }
.lab td button { padding: 0; text-align: left; }
.lab .catch, .lab .details { max-width: none; margin: 0 0 0.4rem; font-size: 0.9375rem; line-height: 1.4; }
.lab .catch { color: var(--bad); font-weight: 560; }
.lab .details { min-height: 1.4em; color: var(--quiet); }
.lab figure.mechanism { margin-top: 0.8rem; }
.lab td small { color: var(--quiet); }
.lab-text h2 { margin-top: 1.5rem; }
@media (max-width: 40rem) { .lab td small { display: block; } .lab .answer { min-height: 4.2em; } }
.edited { max-width: none; margin: 0 0 0.5rem; font-size: 0.875rem; color: var(--open); }
.workbench { margin-top: 0.7rem; font-size: 0.875rem; }
.workbench .tabs { font-size: 0.9375rem; }
.workbench p { margin: 0; line-height: 1.45; }
.workbench .waiting { max-height: 27rem; margin: 0; padding: 10px 10px 10px 26px; overflow: hidden; font-size: 13px; line-height: 1.55; }
.workbench .tools { align-items: center; margin: 0.6rem 0 0.5rem; font-size: 0.875rem; }
.workbench .forward { margin: 0; }
.workbench .problem { margin-bottom: 0.3rem; }
.workbench .problem button { min-height: 0; padding: 0; font-weight: 600; color: inherit; text-decoration: underline; }
.workbench .standing { font-weight: 600; }
.workbench .standing .quiet { font-weight: 400; }
.workbench .output { max-height: 8rem; margin: 0.5rem 0; padding: 0.4rem 0.7rem; overflow: auto; font-size: 0.75rem; }
.workbench .hint, .workbench .fields { margin-top: 0.6rem; font-size: 0.8125rem; color: var(--quiet); }
.workbench summary { font-size: inherit; }
.workbench dl { display: grid; grid-template-columns: max-content 1fr; gap: 0 0.8rem; margin: 0.2rem 0 0.4rem; }
.workbench dd { margin: 0; }
.workbench dt code { font-size: 0.78125rem; color: var(--ink); }
.animation { min-height: 19rem; }
.animation.stale { opacity: 0.35; }
.player { display: flex; align-items: center; gap: 0.7rem; font-size: 0.875rem; }
.player .action { flex: none; justify-content: center; width: 4.6rem; }
.player input { flex: 1; min-width: 0; min-height: 2rem; }
.player .time { min-width: 5.4rem; text-align: right; white-space: nowrap; font-variant-numeric: tabular-nums; }
.sides { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 15rem), 1fr)); gap: 0.8rem 1.8rem; margin-top: 0.5rem; }
.side { display: flex; flex-direction: column; min-width: 0; }
.lab .side select { align-self: start; margin-bottom: 0.3rem; padding: 0.2rem 0; font-weight: 620; background: var(--paper); border: 0; field-sizing: content; }
.side .scene { flex: 1; }
.side .cluster { max-height: none; margin: 0 auto; }
.side .cluster:not(.pool, .tiered) { max-height: 19rem; }
.side .cluster:not(.pool, .tiered) :is(.name, .role, .tally) { font-size: 16px; paint-order: stroke; stroke: var(--paper); stroke-width: 4px; }
.animation .legend { margin: 0.3rem 0 0; }
.side .cluster:not(.pool, .tiered) .role { transform: translateY(3px); }
.side .cluster g { cursor: default; pointer-events: none; }
.history, .cache, .values { display: block; width: 100%; margin-top: 0.4rem; }
.history path { stroke-width: 4.8; }
.history .good { stroke: var(--accent); opacity: 0.55; }
.history .lost { stroke: var(--bad); }
.history text { font-size: 12px; font-weight: 600; fill: #fff; }
.history .to-come { fill: var(--wash); }
.cache rect { fill: var(--accent); stroke: var(--line); }
.cache :is(.free, .once) { fill: none; }
.cache .once { stroke: var(--quiet); }
.cache .some { fill-opacity: 0.4; }
.cache .hit { stroke: var(--ink); stroke-width: 2.5; }
.cache .fill { stroke: var(--bad); stroke-width: 2.5; }
.values text { font-size: 14px; fill: var(--ink); }
.values rect { fill-opacity: 0.35; stroke: var(--paper); }
.values path { stroke: var(--quiet); stroke-linecap: round; }
.values .bar { stroke-width: 6; }
.values .ack { stroke-dasharray: 3 4; }
.values g text { paint-order: stroke; stroke: var(--paper); stroke-width: 3; }
.values .missed text { font-weight: 700; fill: var(--bad); }
.values .missed path { stroke: var(--bad); }
.animation .told { min-height: 2lh; }
.animation .counts { margin: 0.1rem 0 0; font-size: 0.8125rem; font-variant-numeric: tabular-nums; }
.animation .key { max-width: none; margin: 0.4rem 0 0; font-size: 0.8125rem; line-height: 1.5; color: var(--quiet); }
main:has(.excerpt) { padding: clamp(0.8rem, 2.5vw, 1.25rem); }
main:has(.excerpt) footer { display: none; }
.lab.excerpt { display: block; margin: 0; }
.excerpt h1 { margin: 0 0 0.3rem; font-size: 1.0625rem; }
.lab.excerpt .answer { font-size: 0.875rem; font-weight: 400; }
.excerpt .lab-controls { grid-template-columns: repeat(auto-fit, minmax(min(100%, 15rem), 1fr)); column-gap: 1.8rem; margin-top: 0.8rem; }
/* In one column the controls follow the picture that they change, and the editor follows the animation. */
@media (max-width: 59.99rem) {
  .lab-side { display: contents; }
  .lab-motion, .lab-side > .workbench, .lab-text { order: 1; }
}
@media (min-width: 60rem) {
  .lab { grid-template-columns: minmax(0, 1fr) ${SIDE_WIDTH.plain}px; grid-template-rows: auto auto 1fr; }
  .lab.with-editor { grid-template-columns: minmax(0, 1fr) ${SIDE_WIDTH.withEditor}px; }
  .lab-side { grid-area: 1 / 2 / 4; }
}
`;
