/** The style of the first screen of a run's report: an answer and its pictures. */

import { MEANING_COLOURS } from '../theme.ts';

/** The classes of incidents that can have an example. */
const EXAMPLES = [1, 2, 3, 4];
const hiddenExamples = EXAMPLES.map(
  (number) => `.columns:not(:has(input[value="${number}"]:checked)) .example-${number}`,
);

export const FIRST_SCREEN_STYLE = `
a { color: var(--accent); }
a:focus-visible { outline: 2px solid var(--accent); border-radius: 3px; }
header p { max-width: none; margin: 0 0 0.15rem; font-size: 0.9375rem; line-height: 1.4; }
header .quiet, header .warning { font-size: 0.84375rem; }
header .warning { padding: 0.2rem 0.6rem; margin: 0.25rem 0 0; }
.question h1 { display: inline; font-size: 0.9375rem; font-weight: 400; letter-spacing: 0; color: var(--quiet); margin-right: 0.5rem; }
.question .verdict { display: inline-block; margin: 0; font-size: 0.84375rem; }
.question .verdict.bad { font-size: 1rem; font-weight: 650; }
header .answer { font-size: clamp(1.15rem, 0.95rem + 0.8vw, 1.45rem); line-height: 1.25; font-weight: 650; letter-spacing: -0.015em; margin: 0.15rem 0 0.3rem; }
.answer span { display: block; }
.numbers { display: grid; grid-template-columns: repeat(5, auto); justify-content: start; gap: 0.4rem 1.7rem; list-style: none; margin: 0.5rem 0 0.3rem; padding: 0; }
@media (min-width: 40.01rem) { .numbers li:nth-child(n + 6) { grid-column: span 2; } }
.numbers b { display: block; font-size: 1rem; font-weight: 650; line-height: 1.3; }
.numbers .harm { color: var(--bad); }
.numbers span { display: block; font-size: 0.8125rem; line-height: 1.3; color: var(--quiet); }
@media (max-width: 40rem) { .numbers { grid-template-columns: 1fr 1fr; gap: 0.5rem 1rem; } }
.answer small { font-size: 1.0625rem; font-weight: 400; letter-spacing: 0; }
a.button { float: right; margin-left: 0.8rem; padding: 0.25rem 0.8rem; border-radius: 7px; background: var(--accent); color: var(--card); text-decoration: none; font-size: 0.875rem; font-weight: 560; }
a.button:focus-visible { outline-offset: 3px; }
.first-screen { clear: both; }
.first-screen h2, .first-screen h3 { font-size: 1rem; font-weight: 620; line-height: 1.3; margin: 0 0 0.3rem; }
.first-screen small { font-size: 0.8125rem; font-weight: 400; letter-spacing: 0; color: var(--quiet); }
.first-screen figure { display: flex; flex-wrap: wrap; justify-content: space-between; align-items: baseline; gap: 0 1rem; margin: 0.6rem 0 0; }
.first-screen figure h3, .first-screen .plot { flex: 0 0 100%; min-width: 0; margin: 0; }
.first-screen figcaption { order: 1; max-width: none; font-size: 0.78rem; }
.first-screen .tools { order: 2; margin: 0; font-size: 0.78rem; gap: 0 0.8rem; }
.first-screen .tools button { padding: 0; }
.first-screen figure:not([data-drawn]) svg { max-width: 100%; height: auto; }
#chart-overview h3, #chart-load h3, #chart-nines h3 { position: absolute; clip-path: inset(50%); width: 1px; white-space: nowrap; overflow: hidden; }
.opens-time .plot { cursor: pointer; }
.columns { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 26rem), 1fr)); gap: 0.8rem 2.5rem; margin-top: 0.7rem; }
.columns > * { min-width: 0; }
.columns > :only-child { max-width: 44rem; }
.columns figure { margin: 0; }
.example { position: relative; }
.example a.button { position: absolute; right: 0; top: 0; }
.example:has(a.button) h3 { padding-right: 5.5rem; min-height: 2rem; }
${hiddenExamples.join(', ')} { display: none; }
.bars ol { list-style: none; margin: 0; padding: 0; font-size: 0.84375rem; line-height: 1.3; }
.bars b { font-weight: 600; }
.bars > p { font-size: 0.8125rem; }
.causes li > * { display: grid; grid-template-columns: 1fr auto; gap: 0 0.8rem; padding: 0.2rem 0.4rem 0.3rem; margin: 0 -0.4rem; border: 1px solid transparent; border-radius: 6px; }
.causes label { cursor: pointer; }
.causes input { position: absolute; opacity: 0; }
.causes label:has(:checked) { border-color: var(--accent); }
.causes label:has(:focus-visible) { outline: 2px solid var(--accent); }
.causes progress { grid-column: 1 / -1; margin-top: 0.2rem; }
.columns > .measured { grid-column: 1 / -1; max-width: none; }
.measured table { width: auto; margin-bottom: 0.6rem; }
.measured :is(th, td) { padding-block: 0.2rem; line-height: 1.3; }
.measured :is(th, td):not(.number) { white-space: normal; }
.measured td.text:first-child { min-width: 10rem; }
.load { margin-top: 0.7rem; }
.load table { margin-bottom: 0; }
.load .measured td:is(.text, .number) { min-width: 0; }
.load :is(th, td) { overflow-wrap: normal; }
.load p { font-size: 0.8125rem; margin: 0.2rem 0 0; }
@media (max-width: 40rem) { .load tr > :is(:nth-child(2), :nth-child(n + 5):not(:last-child)) { display: none; } }
.bars progress { --bar: ${MEANING_COLOURS.loss}; appearance: none; width: 100%; height: 6px; border: 0; background: var(--wash); }
.bars progress::-webkit-progress-bar { background: var(--wash); }
.bars progress::-webkit-progress-value { background: var(--bar); }
.bars progress::-moz-progress-bar { background: var(--bar); }
@media (max-width: 40rem) { header > a.button { float: none; display: inline-block; margin: 0 0 0.5rem; } }
@media print { a.button { display: none; } .bars progress { print-color-adjust: exact; } }
`;
