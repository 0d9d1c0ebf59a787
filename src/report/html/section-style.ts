/** The style that the reports of runs and comparisons share: their width, their export links and their folded sections. */

export const SECTION_STYLE = `
main { max-width: 76rem; padding-top: 1.1rem; }
.tools { align-items: baseline; }
.tools a:not(:hover) { text-decoration: none; }
.sections { display: flex; flex-wrap: wrap; gap: 0.2rem 1.4rem; margin-top: 1rem; padding-top: 0.7rem; border-top: 1px solid var(--line); }
.section { margin: 0; min-width: 0; }
.section[open] { flex: 0 0 100%; margin: 0.6rem 0 1.4rem; }
.section > summary h2 { display: inline; font-size: 0.9375rem; font-weight: 400; letter-spacing: 0; }
.section[open] > summary h2 { font-size: 1.25rem; font-weight: 620; color: var(--ink); }
.section > section { margin-top: 0.6rem; }
.section h3.part { margin: 1.7rem 0 0.4rem; font-size: 1.0625rem; }
.section h3.part:first-child { margin-top: 0.4rem; }
.section figure { margin: 1.2rem 0; }
.section figure h3 { font-size: 0.9375rem; font-weight: 560; }
.section figcaption { max-width: none; }
.section .scroll { margin: 0.4rem 0 0.8rem; }
.section .scroll + p { margin-top: 0; }
.section th { white-space: normal; overflow-wrap: normal; }
.section th, .section td { padding-block: 0.3rem; }
.section p { font-size: 0.9375rem; margin-bottom: 0.5rem; }
.section p.quiet { font-size: 0.875rem; }
.section details { margin-top: 0.6rem; }
.expected { display: inline-flex; align-items: baseline; gap: 0.8rem; }
.expected span { flex: none; }
.seeds { columns: 16rem; margin: 0; padding: 0; list-style: none; font-size: 0.875rem; }
.facts { margin: 0.4rem 0 0.8rem; font-size: 0.875rem; font-variant-numeric: tabular-nums; }
.facts > b { font-weight: 620; margin-right: 1rem; }
.facts dl, .facts dt, .facts dd { display: inline; margin: 0; }
.facts dl div { display: inline-block; margin-right: 1.2rem; }
.facts dt { color: var(--quiet); }
.facts.many dl { display: block; columns: 17rem; column-gap: 2rem; }
.facts.many dl div { display: flex; justify-content: space-between; gap: 1rem; margin: 0; padding: 0.15rem 0; border-bottom: 1px solid var(--line); break-inside: avoid; }
.facts.many dd { white-space: nowrap; }
footer { margin-top: 1.5rem; }
@media (min-width: 72rem) {
  section > * { max-width: 57rem; }
  section > .system { max-width: none; }
  section > .scroll:has(th:nth-child(7)) { width: fit-content; min-width: 57rem; max-width: 100%; }
}
@media screen and (max-width: 40rem) {
  .wide th:not(:first-child) { display: none; }
  .section .wide th { padding: 0; border: 0; }
  .wide tr { display: flex; flex-wrap: wrap; gap: 0 0.9rem; padding: 0.4rem 0; border-bottom: 1px solid var(--line); }
  .section .wide td { min-width: 0; max-width: none; padding: 0; border: 0; text-align: left; white-space: normal; }
  .wide td:first-child { flex: 0 0 100%; font-weight: 620; }
  .wide td:not(:first-child, [data-label]) { display: none; }
  .wide td[data-label]::before { content: attr(data-label) " "; color: var(--quiet); }
}
`;
