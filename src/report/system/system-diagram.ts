/** The diagram of the services and their calls, as inline SVG. The style sheet shows the layout that fits the screen. */
import type { ServiceSummary } from '../../engine/measure/causes/attribution.ts';
import type { Summary } from '../../engine/measure/result.ts';
import { formatAvailability } from '../format.ts';
import { type Html, html } from '../html/html.ts';
import { plain } from '../text/typeset.ts';
import { callGraph, type GraphNode, type TieredGraph } from './call-graph.ts';
import { foldTiers } from './fold-tiers.ts';
import { type GraphLayout, layOutInList, layOutInTiers, type PlacedNode } from './layouts.ts';
import { describeUse, RESOURCES, roughShare, SYSTEM_CAPTION } from './messages.ts';

/** More tiers side by side would make the text too small on any screen. */
const TIERS_MAX = 5;
const PADDING = 10;
/** A generous mean width of a character in a name, in pixels. */
const CHARACTER_WIDTH = 9.2;
const SMALL_CHARACTER_WIDTH = 6.6;

export const DIAGRAM_STYLE = `
.system svg { display: block; max-width: 100%; height: auto; margin: 1rem 0 0.8rem; overflow: visible; font-variant-numeric: tabular-nums; }
.system svg.tiers { display: none; }
.system rect { fill: var(--card); stroke: var(--quiet); stroke-opacity: 0.5; }
.system .client rect { fill: var(--wash); stroke: var(--line); }
.system .folded rect.box { stroke-dasharray: 2 3; stroke-opacity: 1; }
.system .saturated rect.box { stroke: var(--bad); stroke-opacity: 1; stroke-width: 2; }
.system rect.share { fill: var(--bad); stroke: none; }
.system text { fill: var(--ink); font-size: 12px; }
.system text.name { font-size: 14px; font-weight: 620; }
.system text.kind { fill: var(--quiet); }
.system .saturated text.kind { fill: var(--bad); font-weight: 600; }
.system path { fill: none; stroke: var(--quiet); stroke-width: 1.25; stroke-linejoin: round; }
.system .node:hover path { stroke: var(--accent); stroke-width: 2.5; }
.system .node:hover rect.box { stroke: var(--accent); stroke-opacity: 1; }
.system path.optional { stroke-dasharray: 4 3; }
@media (min-width: 44rem) { .system.short svg.tiers { display: block; } .system.short svg.list { display: none; } }
@media (min-width: 62rem) { .system.long svg.tiers { display: block; } .system.long svg.list { display: none; } }
`;

/** What the shares in the boxes are shares of. */
type Loss = { readonly name: string; of(service: ServiceSummary): number } | undefined;

function lossOf({ causes }: Summary): Loss {
  if ((causes?.downtime.total ?? 0) > 0) return { name: 'downtime', of: ({ downtimeShare }) => downtimeShare };
  if ((causes?.lostRequests.total ?? 0) > 0) return { name: 'failed requests', of: ({ lostShare }) => lostShare };
  return undefined;
}

function serviceLines(service: ServiceSummary, loss: Loss): string[] {
  const { availability } = service;
  const use = describeUse(service);
  if (availability === undefined) return ['not called', use].filter((line) => line !== '');
  const share = loss === undefined ? '' : `${roughShare(loss.of(service))} of ${loss.name}`;
  return [`${formatAvailability(availability)} available`, use, share].filter((line) => line !== '');
}

/** The worst values of several services, and the sum of their shares. */
function foldedLines(services: readonly ServiceSummary[], loss: Loss, share: number): string[] {
  const availabilities = services.flatMap(({ availability }) => availability ?? []);
  const lowest = Math.min(...availabilities);
  const uses = services.flatMap(({ utilization }) => utilization ?? []);
  return [
    availabilities.length > 0 && `${formatAvailability(lowest)} ${lowest < 1 ? 'at worst' : 'available'}`,
    uses.length > 0 && `mean CPU ≤ ${roughShare(Math.max(...uses))}`,
    loss !== undefined && `${roughShare(share)} of ${loss.name}`,
  ].filter((line) => line !== false);
}

interface BoxContent {
  readonly style: string;
  readonly kind: string;
  readonly lines: readonly string[];
  /** Its share of the losses. */
  readonly share: number;
}

function contentOf({ service, folded, isProbe }: GraphNode, loss: Loss): BoxContent {
  if (folded !== undefined) {
    const share = folded.reduce((sum, each) => sum + (loss?.of(each) ?? 0), 0);
    const saturated = folded.filter(({ bottleneck }) => bottleneck !== undefined).length;
    const kind = saturated > 0 ? `${saturated} saturated` : [...new Set(folded.map((each) => each.kind))].join(', ');
    return {
      style: saturated > 0 ? 'folded saturated' : 'folded',
      kind,
      lines: foldedLines(folded, loss, share),
      share,
    };
  }
  if (service === undefined) return { style: 'client', kind: isProbe ? 'probe' : 'client', lines: [], share: 0 };
  return {
    style: service.bottleneck ? 'service saturated' : 'service',
    kind: service.bottleneck ? `bottleneck: ${RESOURCES[service.bottleneck]}` : service.kind,
    lines: serviceLines(service, loss),
    share: loss?.of(service) ?? 0,
  };
}

/** The attributes that fit a line of metrics into `width`, if it might be wider. */
const squeezed = (line: string, width: number): Html | false =>
  line.length * SMALL_CHARACTER_WIDTH > width && html` textLength="${width}" lengthAdjust="spacingAndGlyphs"`;

function drawBox({ node, x, y, width, height }: PlacedNode, loss: Loss): Html {
  const columns = Math.floor((width - 2 * PADDING) / CHARACTER_WIDTH);
  const { name } = node;
  const { style, kind, lines, share } = contentOf(node, loss);
  const bar = Math.max(2, Math.round(share * (width - 2 * PADDING)));

  return html`<g class="${style}" transform="translate(${x} ${y})"><title>${[name, kind, ...lines].join('; ')}</title>
<rect class="box" width="${width}" height="${height}" rx="8"/>
<text class="name" x="${PADDING}" y="19">${plain(name, columns)}</text>
<text class="kind" x="${PADDING}" y="35">${plain(kind, columns + 4)}</text>
${lines.map((line, i) => html`<text x="${PADDING}" y="${55 + 16 * i}"${squeezed(line, width - 2 * PADDING)}>${line}</text>`)}
${share > 0 && html`<rect class="share" x="${PADDING}" y="${height - 11}" width="${bar}" height="4" rx="2"/>`}</g>`;
}

const drawArrow = ({ edge: { from, to, isOptional }, path, tip: [x, y] }: GraphLayout['arrows'][number]): Html =>
  html`<g><title>${from.name} calls ${to.name}</title><path class="${isOptional ? 'optional' : 'required'}" d="${path}"/><path d="M${x - 6} ${y - 4}l6 4l-6 4"/></g>`;

/** A box and its calls are one group, so that pointing at the box highlights them. */
function draw(style: string, { width, height, boxes, arrows }: GraphLayout, loss: Loss): Html {
  const nodes = boxes.map((box) => {
    const calls = arrows.filter(({ edge }) => edge.from === box.node);
    return html`<g class="node">${calls.map(drawArrow)}${drawBox(box, loss)}</g>`;
  });
  return html`<svg class="${style}" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="group" aria-label="The services and their calls">${nodes}</svg>`;
}

function drawGraph(graph: TieredGraph, loss: Loss): Html {
  const tiers = graph.nodes.at(-1)?.tier ?? 0;
  const style = tiers > TIERS_MAX ? '' : tiers > 3 ? 'long' : 'short';
  return html`<div class="system ${style}">${tiers <= TIERS_MAX && draw('tiers', layOutInTiers(graph), loss)}
${draw('list', layOutInList(graph), loss)}</div>`;
}

/** undefined for a result without services. */
export function systemDiagram(summary: Summary): Html | undefined {
  const count = Object.keys(summary.system?.services ?? {}).length;
  if (summary.system === undefined || count === 0) return undefined;
  const graph = callGraph(summary.system);
  const folded = foldTiers(graph);
  const loss = lossOf(summary);
  const whole =
    folded !== graph && html`<details><summary>All ${count} services</summary>${drawGraph(graph, loss)}</details>`;
  return html`${drawGraph(folded, loss)}${whole}<details><summary>How to read the diagram</summary><p class="quiet">${SYSTEM_CAPTION}</p></details>`;
}
