/** What the playground adds to the style of every page. */
import { LOG_CELL_STYLE } from '../report/term-colour.ts';

export const PLAYGROUND_STYLE = `
:root { --lit: rgb(255 200 40 / 0.42); }
main { max-width: 82rem; padding-top: clamp(1rem, 2vw, 1.5rem); }
h1 { font-size: clamp(1.375rem, 1.2rem + 0.9vw, 1.75rem); margin-top: 0.1rem; }
h2 { font-size: 1.0625rem; }
.about { margin: 0.3rem 0 0; max-width: 62rem; font-size: 0.9375rem; line-height: 1.5; color: var(--quiet); }
.eyebrow a { color: var(--accent); }
.stage { display: grid; gap: 1.75rem 3rem; margin-top: 1.1rem; }
.stage > * { min-width: 0; }
.stage section { margin-top: 0; }
.stage section + section { margin-top: 1.75rem; }
@media (min-width: 60rem) { .picture { min-height: min(52vh, 32rem); align-items: center; } .stage { grid-template-columns: minmax(0, 1.45fr) minmax(19rem, 1fr); } }
@media (min-width: 60rem) and (min-height: 34rem) {
  .pinned { position: sticky; top: 0; z-index: 1; background: var(--paper); padding: 0.4rem 0; }
  .sheet { position: sticky; bottom: 0; z-index: 1; background: var(--paper); padding: 0.4rem 0; }
}
@media (max-width: 59.99rem) {
  .sheet { position: fixed; inset: auto 0 0; z-index: 2; max-height: 42vh; overflow-y: auto; margin: 0; padding: 0.3rem 1.1rem 0.4rem; background: var(--card); border-top: 1px solid var(--line); border-radius: 14px 14px 0 0; box-shadow: 0 -4px 18px var(--shade); }
  .sheet .heading { align-items: center; }
  body:has(.sheet) { padding-bottom: 42vh; }
}
.notice { margin: 0.5rem 0 0; }
.notice:empty { display: none; }
.picture { display: flex; justify-content: center; }
.picture figure { flex: 1 1 0; min-width: 0; margin: 0; }
.picture figcaption { font-size: 0.78125rem; text-align: center; margin: 0 auto; }
.picture figcaption button { padding: 0; }
.picture figcaption b { color: var(--ink); font-weight: 600; }
.picture .other { cursor: pointer; opacity: 0.72; }
.picture .other:hover { opacity: 1; }
.picture .other .cluster { pointer-events: none; }
.two .cluster .name { font-size: 15px; }
.two .cluster .role, .two .cluster .said { font-size: 13px; }
.two .cluster .figure { font-size: 19px; }
.cluster { display: block; width: 100%; max-width: 38rem; max-height: min(52vh, 32rem); touch-action: manipulation; -webkit-tap-highlight-color: transparent; user-select: none; -webkit-user-select: none; }
.cluster text:not([fill]) { fill: currentColor; }
.cluster text { text-anchor: middle; font-size: 12px; font-variant-numeric: tabular-nums; }
.cluster .figure { font-size: 17px; font-weight: 620; }
.cluster .figure.long { font-size: 12.5px; }
.cluster .name { font-size: 12.5px; font-weight: 600; }
.cluster .role { font-size: 11px; fill: var(--quiet); }
.cluster text.role.slow { fill: var(--bad); font-weight: 700; }
.cluster .said { font-size: 11px; }
.cluster .body { stroke-width: 3; }
.cluster .caller .body { fill: var(--card); stroke-width: 2; }
.cluster .halo { fill: transparent; stroke: none; }
.timeout { fill: none; stroke: var(--open); stroke-width: 1.8; }
.cluster .timeout { stroke-width: 3.5; }
.cluster.tiered { max-height: min(60vh, 40rem); }
.tier rect { fill: var(--wash); stroke: var(--line); }
.cluster .tier text { text-anchor: start; font-size: 10.5px; fill: var(--quiet); }
.cluster .tier .title { font-size: 12px; font-weight: 650; fill: var(--ink); }
.cluster.tiered .name { font-size: 10.5px; font-weight: 500; }
.cluster.tiered .role { font-size: 9.5px; }
.cluster.tiered .figure { font-size: 12.5px; }
.cluster.tiered .figure.long { font-size: 8.5px; }
.cluster.tiered .body, .cluster.tiered .timeout { stroke-width: 2; }
.cluster .lit .halo { fill: var(--lit); }
.cluster .tier.lit rect { fill: var(--lit); fill-opacity: 0.45; stroke: var(--open); }
.cluster.lit-timeouts .timeout { stroke-width: 7; }
.cluster.lit-timeouts .machine:has(.timeout) .role { fill: var(--open); font-weight: 700; }
.cluster.lit-terms .machine .figure { font-size: 27px; transform: translateY(3px); }
.cluster.lit-terms .machine .figure.long { font-size: 15px; transform: none; }
.cluster.lit-messages:not(.tiered) .flight:has(.label) .reach { fill: var(--lit); r: 10px; }
.cluster .label { font-weight: 600; paint-order: stroke; stroke: var(--paper); stroke-width: 3px; pointer-events: none; }
.queue .box, .hash-ring .key { fill: none; stroke: var(--ink); }
.queue .requests { stroke: var(--ink); }
.cluster .queue text { font-size: 9px; }
.pool .ways { fill: none; stroke: var(--quiet); stroke-opacity: 0.3; }
.pool .balancer rect { fill: var(--ink); }
.cluster.pool .balancer text { fill: var(--paper); font-weight: 600; }
.pool .lane { fill: var(--wash); }
.pool .queue .requests { stroke-width: 6.2; stroke-linecap: round; }
.pool .queue .requests.full { stroke: var(--bad); }
.cluster.pool .queue .note { font-size: 12px; text-anchor: start; fill: var(--quiet); }
.cluster.pool .queue .note.bad { font-weight: 600; fill: var(--bad); }
.cluster.pool .queue :is(.note.rejected, .note.count) { text-anchor: end; }
.pool .rejected { paint-order: stroke; stroke: var(--paper); stroke-width: 4px; }
.pool .mean { stroke: var(--ink); stroke-dasharray: 3 2; }
.pool .server { fill: var(--accent); fill-opacity: 0.12; }
.pool .server.ready.busy { fill-opacity: 0.32; }
.pool .server.slow { fill: var(--bad); }
.pool .server:where(:not(.ready)) { fill-opacity: 0; stroke: var(--quiet); stroke-dasharray: 3 3; }
.pool .server.down { stroke: var(--bad); }
.pool .answer { stroke-width: 1.6; }
.pool .server.starting { fill: var(--open); fill-opacity: 0.25; }
.cluster.pool .machine.off { opacity: 0.3; }
.cluster .vote { fill: none; stroke-width: 3; stroke-linecap: round; stroke-linejoin: round; }
.hash-ring .disc { fill: var(--paper); stroke: var(--line); stroke-width: 10; }
.hash-ring .arc { fill: none; stroke-width: 10; }
.hash-ring text { font-weight: 650; }
.cluster .ring { fill: none; stroke: var(--line); }
.cluster .zone { fill: none; stroke: var(--wash); stroke-linecap: round; }
.cluster .differs { fill: none; stroke: var(--accent); stroke-width: 1.6; stroke-dasharray: 2.5 3.5; }
.cluster .voteless { stroke-opacity: 0.45; }
.cluster .held { opacity: 0.75; }
.cluster .more { font-size: 10px; fill: var(--quiet); }
.cluster .machine, .cluster .caller, .cluster .flight { cursor: pointer; outline: none; }
.cluster .machine:hover .halo, .cluster .caller:hover .halo { stroke: var(--line); stroke-width: 2; }
.cluster .machine.selected .halo, .cluster .caller.selected .halo, .cluster g:focus-visible .halo { stroke: var(--accent); stroke-width: 2.5; }
.cluster .leader.up .figure { fill: var(--card); }
.cluster .candidate .body, .cluster .pre-candidate .body { stroke-dasharray: 7 4; }
.cluster .machine.off { opacity: 0.45; }
.cluster .down .body { stroke-dasharray: 3 4; fill: var(--wash); }
.cluster .down .figure, .cluster .paused .figure { fill: var(--quiet); }
.cluster .cut { stroke-width: 1.2; stroke-dasharray: 2 6; opacity: 0.55; }
.cluster .answer { fill: var(--card); stroke-width: 2.4; }
.cluster .lost { stroke-width: 2.4; fill: none; }
.cluster .reach { fill: transparent; }
.cluster .flight.selected .reach { stroke: var(--accent); stroke-width: 2; }
.legend { color: var(--quiet); display: flex; flex-wrap: wrap; justify-content: center; gap: 0.1rem 1rem; min-height: 1.4em; margin: 0.4rem 0 0.9rem; max-width: none; font-size: 0.8125rem; color: var(--quiet); }
.swatch { width: 0.68rem; height: 0.68rem; margin-right: 0.38em; vertical-align: -0.04em; }
.controls { display: flex; flex-wrap: wrap; align-items: center; gap: 0.4rem 1.2rem; font-size: 0.875rem; }
.controls .buttons { display: inline-flex; gap: 0.15rem; align-items: center; }
.control { display: inline-flex; align-items: center; justify-content: center; width: 2.4rem; height: 2.4rem; padding: 0; border-radius: 50%; color: var(--ink); }
.control svg { width: 1.1rem; height: 1.1rem; fill: currentColor; stroke: currentColor; stroke-width: 1.4; stroke-linejoin: round; }
.control:hover { background: var(--wash); }
.control.main { background: var(--accent); color: var(--card); width: 2.9rem; height: 2.9rem; }
.clock { font-size: 1.0625rem; font-weight: 560; font-variant-numeric: tabular-nums; min-width: 7.2rem; white-space: nowrap; }
.pace { display: inline-flex; align-items: center; gap: 0.3rem; white-space: nowrap; }
.value { min-width: 6.9rem; text-align: center; font-variant-numeric: tabular-nums; }
button.small { width: 1.75rem; height: 1.75rem; padding: 0; border: 1px solid var(--line); border-radius: 6px; text-decoration: none; line-height: 1; justify-content: center; }
button[disabled] { opacity: 0.4; cursor: default; text-decoration: none; }
.switch { color: var(--quiet); font-size: 0.8125rem; white-space: nowrap; }
.switch input { accent-color: var(--accent); vertical-align: -2px; }
.settings { margin: 0.2rem 0 0 2.4rem; font-size: 0.8125rem; color: var(--quiet); justify-content: space-between; }
.slider { display: block; width: calc(100% - 2.4rem); margin: 0.9rem 0 0.1rem 2.4rem; accent-color: var(--accent); }
.axis { display: grid; grid-template-columns: 2.4rem minmax(0, 1fr); margin-bottom: 0.5rem; opacity: 0.55; }
.axis.current { opacity: 1; }
.axis .rows { padding-top: 10px; font-size: 0.6875rem; line-height: 17px; color: var(--quiet); overflow: hidden; }
.axis .rows span { display: block; height: 17px; white-space: nowrap; }
.times { display: block; width: 100%; cursor: pointer; background: var(--wash); border-radius: 6px; }
.times line { vector-effect: non-scaling-stroke; }
.times .lane { stroke: var(--line); }
.times .life { opacity: 0.9; }
.times .life.down, .times .life.paused { opacity: 0.45; }
.times .life.off { fill: var(--line); opacity: 1; }
.times .load { fill: var(--accent); opacity: 0.5; }
.times .arrow { stroke-width: 1; opacity: 0.55; }
.times .told { stroke: var(--quiet); stroke-width: 1.5; }
.times .told.fault, .times .told.machine { stroke: var(--bad); }
.times .broken { stroke: var(--bad); stroke-width: 2; }
.times .parting { stroke: var(--accent); stroke-dasharray: 3 3; stroke-width: 1.5; }
.times .to-come { fill: var(--wash); }
.times .now { stroke: var(--ink); stroke-width: 1.5; }
.odds { margin: 0; }
.odds .area { fill: var(--bad); opacity: 0.16; }
.odds .curve { fill: none; stroke: var(--bad); stroke-width: 2; vector-effect: non-scaling-stroke; }
.odds figcaption { margin: 0.2rem 0 0.6rem 2.4rem; font-size: 0.8125rem; }
.broken b { color: var(--bad); }
.broken .action { padding: 0.1rem 0.6rem; font-size: 0.8125rem; }
.futures { list-style: none; margin: 0.6rem 0 0; padding: 0; font-size: 0.8125rem; line-height: 1.5; }
.futures button { text-align: left; padding: 0.1rem 0; }
.futures code { font-size: 0.71875rem; color: var(--quiet); }
.futures button[aria-pressed=true] { color: var(--ink); font-weight: 700; }
.moment { font-size: 0.8125rem; margin: 0.7rem 0 0; max-width: none; font-variant-numeric: tabular-nums; }
.moment code { font-size: inherit; }
.keys { margin: 0.5rem 0 0; }
.keys summary { font-size: 0.8125rem; }
.keys dl { display: grid; grid-template-columns: auto 1fr; gap: 0.15rem 1rem; margin: 0.4rem 0 0; font-size: 0.8125rem; }
.keys dd { margin: 0; color: var(--quiet); }
.chosen { min-height: 6rem; }
.chosen p { margin: 0 0 0.6rem; }
.actions { display: flex; flex-wrap: wrap; gap: 0.45rem; max-width: none; }
.action { border: 1px solid var(--line); border-radius: 7px; padding: 0.3rem 0.75rem; font-size: 0.875rem; background: var(--card); }
.action:hover { border-color: var(--accent); text-decoration: none; }
.chosen details, .rules { margin: 0.5rem 0; }
.chosen summary, .rules summary { font-size: 0.8125rem; padding: 0; }
.state { font-size: 0.75rem; line-height: 1.45; max-height: 18rem; overflow: auto; white-space: pre; margin: 0.4rem 0 0; }
.rules ul { list-style: none; margin: 0.4rem 0; padding: 0; max-height: 16rem; overflow: auto; font-size: 0.8125rem; line-height: 1.45; }
.rules li { padding: 0.15rem 0; }
.chosen h3 { font-size: 0.8125rem; font-weight: 500; color: var(--quiet); margin: 0.8rem 0 0.1rem; }
.way { list-style: none; margin: 0; padding: 0; font-size: 0.84375rem; }
.way button { padding: 0.1rem 0; }
.messages { display: grid; grid-template-columns: repeat(auto-fill, minmax(11rem, 1fr)); gap: 0 1rem; }
.heading { display: flex; justify-content: space-between; align-items: baseline; gap: 1rem; }
.heading .small { border: 0; font-size: 1.125rem; color: var(--quiet); }
.panels { margin-top: 1.25rem; }
.tabs { display: flex; gap: 1.4rem; border-bottom: 1px solid var(--line); margin-bottom: 0.7rem; }
.tabs button { padding: 0.3rem 0; margin-bottom: -1px; color: var(--quiet); font-weight: 560; border-bottom: 2px solid transparent; }
.tabs button:hover { text-decoration: none; color: var(--ink); }
.tabs button[aria-selected=true] { color: var(--ink); border-color: var(--accent); }
.story > p { font-size: 0.875rem; margin: 0.3rem 0 0.5rem; }
.lines { list-style: none; position: relative; margin: 0.4rem 0 0; padding: 0; max-height: 26rem; overflow-y: auto; font-size: 0.875rem; line-height: 1.45; border-top: 1px solid var(--line); border-bottom: 1px solid var(--line); }
.lines button { display: grid; grid-template-columns: minmax(3.9rem, max-content) 1fr; gap: 0.5rem; width: 100%; text-align: left; color: inherit; padding: 0.3rem 0.4rem; min-height: 0; }
.lines button:hover { text-decoration: none; background: var(--wash); }
.lines time { white-space: nowrap; color: var(--quiet); font-variant-numeric: tabular-nums; text-align: right; }
.lines .present { background: var(--wash); font-weight: 560; }
.lines .to-come { color: var(--quiet); }
.lines .fault span, .lines .machine span { color: var(--bad); }
.lines .broken span { color: var(--bad); font-weight: 650; }
.lines .to-come span { opacity: 0.8; }
.machines { display: grid; grid-template-columns: minmax(3rem, max-content) 8.2rem minmax(0, 1fr); column-gap: 0.5rem; list-style: none; margin: 0 0 1.4rem; padding: 0; font-size: 0.875rem; border-top: 1px solid var(--line); }
.machines li { display: grid; grid-column: 1 / -1; grid-template-columns: subgrid; align-items: center; gap: 0 0.5rem; padding: 0.28rem 0.4rem; border-bottom: 1px solid var(--line); }
.machines button { padding: 0; text-align: left; font-weight: 560; }
.machines .is { white-space: nowrap; overflow: hidden; text-overflow: ellipsis; }
.machines .waits { grid-column: 2 / -1; min-height: 1.3em; font-size: 0.75rem; line-height: 1.3; color: var(--quiet); }
.machines .fields { grid-column: 2 / -1; display: flex; flex-wrap: wrap; gap: 0.1rem 0.9rem; font-size: 0.75rem; line-height: 1.4; overflow-wrap: anywhere; }
.machines .fields mark { color: inherit; background: color-mix(in srgb, var(--accent) 22%, transparent); font-weight: 600; border-radius: 2px; }
.machines.playing .waits { white-space: nowrap; overflow: hidden; text-overflow: ellipsis; }
.machines .selected { background: var(--wash); }
.entries { display: flex; justify-content: flex-end; gap: 2px; overflow: hidden; height: 20px; }
${LOG_CELL_STYLE}
.paper { position: relative; overflow: hidden; margin: 0.3rem 0 0.7rem; background: var(--wash); border-radius: 8px; }
.unrun { font-size: 0.875rem; }
.versions { margin: 0.3rem 0 0.6rem; }
.versions summary { font-size: 0.875rem; }
.versions ul { max-height: 20rem; margin: 0; padding: 0; overflow-y: auto; font-size: 0.875rem; }
.versions li { display: flex; align-items: baseline; gap: 1rem; border-top: 1px solid var(--line); }
.versions li details { flex: 1; min-width: 0; margin: 0; }
.versions li summary { overflow: hidden; white-space: nowrap; text-overflow: ellipsis; color: var(--quiet); }
.versions code, .versions pre { font-size: 0.75rem; color: var(--ink); }
.scenario .bad { font-size: 0.875rem; margin-bottom: 0.4rem; }
.marks { position: absolute; top: calc(0.9rem + 1px); left: 0; width: 100%; pointer-events: none; }
.marks rect { fill: var(--accent); opacity: 0.16; }
textarea { position: relative; display: block; width: 100%; margin: 0; padding: 0.9rem 1.1rem; border: 1px solid var(--line); border-radius: 8px; background: none; color: var(--ink); font: 0.78125rem/20px ui-monospace, "SF Mono", "IBM Plex Mono", Menlo, Consolas, monospace; resize: vertical; white-space: pre; overflow-wrap: normal; overflow-x: auto; }
textarea:focus-visible, input:focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
.scenes { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(100%, 19rem), 1fr)); gap: 1rem; margin: 0.6rem 0 0; padding: 0; list-style: none; }
.group { margin-top: 2rem; scroll-margin-top: 1rem; }
.groups { display: flex; flex-wrap: wrap; gap: 0.3rem 1.25rem; margin-top: 0.7rem; }
.groups a { color: var(--accent); }
.scenes li { position: relative; background: var(--card); border: 1px solid var(--line); border-radius: 10px; padding: 1.05rem 1.15rem; }
.scenes li:hover { border-color: var(--accent); }
.scenes .preview { background: var(--wash); border-radius: 6px; margin-bottom: 0.85rem; overflow: hidden; }
.scenes .preview svg { display: block; width: 100%; height: auto; }
#comparisons + .scenes .preview svg { height: 13rem; padding: 0.5rem; }
.scenes pre { font-size: 0.75rem; white-space: pre-wrap; }
.scenes a { color: inherit; text-decoration: none; }
.scenes a::after { content: ""; position: absolute; inset: 0; border-radius: 10px; }
.scenes a:focus-visible { outline: none; }
.scenes a:focus-visible::after { outline: 2px solid var(--accent); outline-offset: 2px; }
.scenes p { font-size: 0.875rem; line-height: 1.5; margin: 0.4rem 0 0; color: var(--quiet); }
.to-lesson { margin: 0.6rem 0 0; }
.guided { gap: 0.5rem 3rem; margin-top: 0.4rem; }
.guided .legend { flex-wrap: nowrap; justify-content: safe center; gap: 0.7rem; margin: 0.1rem 0 0.3rem; font-size: 0.75rem; white-space: nowrap; overflow: hidden; }
.guided .time { color: var(--ink); font-weight: 560; font-variant-numeric: tabular-nums; }
.guided .cluster .role, .guided .cluster .said, .guided .cluster .label { font-size: 13.5px; }
.guided .cluster .name { font-size: 14px; }
.guided .cluster.tiered .role, .guided .cluster .tier text { font-size: 12.5px; }
.guided .cluster.tiered .name, .guided .cluster .tier .title { font-size: 13px; }
.part { border: 2px solid transparent; border-radius: 8px; padding: 0 0.2rem; }
.part.lit { border-color: var(--open); box-shadow: 0 0 0 3px var(--lit); }
.part .machines { margin: 0; border: 0; grid-template-columns: minmax(2rem, max-content) 9rem minmax(0, 1fr); }
.part .machines li { border: 0; padding: 0.1rem 0.3rem; }
.part .machines button { min-height: 0; }
.part .waits { display: none; }
.part .entries { justify-content: flex-start; }
.part .axis { margin: 0.2rem 0; }
.part .times { cursor: default; }
.lesson { display: flex; flex-direction: column; background: var(--card); border: 1px solid var(--line); border-radius: 12px; padding: 0.5rem 1rem 0; }
.lesson p { margin: 0 0 0.5rem; max-width: none; line-height: 1.5; }
.lesson .words { flex: 1; }
.lesson dfn { font-style: normal; font-weight: 650; }
.lesson .progress { display: flex; align-items: center; gap: 0.7rem; margin: 0 0 0.2rem; font-size: 0.8125rem; color: var(--quiet); white-space: nowrap; }
.lesson progress { flex: 1; min-width: 0; height: 0.5rem; accent-color: var(--accent); }
.lesson .explore { min-height: 2rem; }
.lesson .question { font-weight: 600; }
.choices { display: flex; flex-wrap: wrap; gap: 0.45rem; }
.choices .action { justify-content: center; min-width: 3.5rem; font-size: 0.9375rem; border-color: var(--accent); }
.pinned-below { position: sticky; bottom: 0; }
.lesson .steps { display: flex; align-items: center; gap: 1rem; margin: 0; padding: 0.4rem 0 0.6rem; background: var(--card); font-size: 0.875rem; }
.lesson .back, .lesson .replay { flex: none; }
.forward { margin-left: auto; padding: 0.45rem 1.2rem; border-radius: 8px; background: var(--accent); color: var(--card); font-size: 0.9375rem; line-height: 1.25; font-weight: 600; }
.forward:hover { text-decoration: none; }
.forward[aria-disabled=true] { opacity: 0.35; cursor: default; }
@media (min-width: 60rem) {
  .guided { grid-template-columns: minmax(0, 1.2fr) minmax(24rem, 1fr); }
  .guided .picture { min-height: 0; }
  .guided .cluster { max-height: 56vh; }
  .guided .cluster.tiered { max-height: 52vh; }
  .lesson { min-height: 23rem; padding: 0.9rem 1.4rem 0.4rem; font-size: 1.0625rem; }
  .lesson h2 { font-size: 1.25rem; margin-top: 0.5rem; }
}
@media (max-width: 59.99rem) {
  header:has(~ .guided) h1 { font-size: 1.125rem; margin: 0; }
  main:has(.guided) { padding-top: 0.4rem; }
  .guided .cluster { max-height: 35vh; }
  .lesson { min-height: 15rem; font-size: 0.9375rem; }
  .lesson p { line-height: 1.4; }
}
footer { margin-top: 2rem; }
.aloud { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); white-space: nowrap; }
@media (max-width: 40rem) {
  .controls { gap: 0.4rem 0.8rem; }
  .clock { font-size: 1rem; min-width: 0; }
  .lines { max-height: 18rem; }
  .picture .other { display: none; }
  .two .cluster text.name, .two .cluster text.role, .two .cluster text.said { font-size: 12px; }
}
@media (pointer: coarse) {
  .control { width: 2.75rem; height: 2.75rem; }
  button.small { width: 2.75rem; height: 2.75rem; }
  .lines button { display: grid; }
}
`;
