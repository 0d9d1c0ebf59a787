/** What can be done to a machine, a message or the cluster. Each action begins another branch. */

import { html, nothing, type TemplateResult } from 'lit-html';
import type { ServiceStatus } from '../../engine/service-runtime/service-status.ts';
import type { FaultState, SentMessage } from '../engine/trace-segment.ts';
import type { MessageAction, UserAction } from '../engine/user-action.ts';
import type { Frame, VisibleMessage } from '../frame-at.ts';
import { isolatesNodes, undoLabel } from '../undo-label.ts';
import { isAnswer, kindColour, shortKind } from './colours.ts';
import { answerOf, shortName, stateOf, timeoutLeft } from './describe-view.ts';
import { fireTimer, interfere } from './fork.ts';
import { formatLeft } from './format-time.ts';
import { swatch } from './legend.ts';
import type { Show } from './show.ts';
import { onSingleClick } from './single-click.ts';

/** Messages that are listed. */
const LISTED = 6;

/** What can be done to whatever was chosen. */
export function chosen(show: Show, frame: Frame): TemplateResult {
  const { selection } = show;
  if (selection === undefined) return nothingChosen(show, frame);
  return selection.of === 'machine' ? machine(show, frame, selection.place) : message(show, frame, selection.id);
}

const action = (label: string, act: () => void, title?: string): TemplateResult =>
  html`<button class="action" title=${title ?? nothing} @click=${onSingleClick(act)}>${label}</button>`;

/** Nothing unless the scenario can take the action. */
const actionButton = (show: Show, label: string, act: UserAction, title?: string): TemplateResult | typeof nothing =>
  show.current!.allows(act) ? action(label, () => void interfere(show, act), title) : nothing;

/** Says why there are no actions at this time, if there are none. */
function timeNote(show: Show): TemplateResult | undefined {
  if (show.now() >= show.current!.opened.layout.end)
    return html`<p class="quiet">The run has ended. Go back to act on it.</p>`;
  if (show.now() >= 0) return undefined;
  return html`<p class="quiet">Actions are possible after the warm-up. <button @click=${() => show.seek({ time: 0 })}>Go to 0 s</button></p>`;
}

/** The replicas of a store on the machines that run. */
const replicasOf = ({ views }: Frame, store: string): ServiceStatus[] =>
  views.flatMap(({ power, parts }) => (power === 'up' ? parts.filter(({ service }) => service === store) : []));

/** Only a consensus leader takes admin operations. */
const hasLeader = (frame: Frame, store: string): boolean =>
  replicasOf(frame, store).some(({ state, votes }) => state === 'leader' && votes !== undefined);

function nothingChosen(show: Show, frame: Frame): TemplateResult {
  const { layout } = show.current!.opened;
  const [store] = layout.stores;
  const at = show.now();
  const next = `n${layout.machines.filter(({ isServer }) => isServer).length + 1}`;
  return html`<section class="chosen"><h2>Interfere</h2>
    ${timeNote(show) ?? html`<p class="quiet">Select a node or a message. Each action starts a new branch of the run, and this branch is kept.</p>`}
    ${
      store === undefined
        ? nothing
        : html`<p class="actions">${actionButton(show, 'Write x', { do: 'write', store, key: 'x', at })}${actionButton(show, 'Read x', { do: 'read', store, key: 'x', at })}
      ${hasLeader(frame, store) && layout.unseen === 0 ? actionButton(show, 'Add a replica', { do: 'add-replica', store, machine: next, at }, `${next}, a new node`) : nothing}</p>`
    }
    ${show.playing ? nothing : inFlight(show, frame.flights)}</section>`;
}

/** For keys, and where dots are too small to be hit: whatever arrives next comes first. */
function inFlight(show: Show, flights: readonly VisibleMessage[]): TemplateResult | typeof nothing {
  const { machines } = show.current!.opened.layout;
  const left = flights
    .filter(({ fading }) => fading === undefined)
    .map(({ flight }) => flight)
    .sort((a, b) => (a.endedBy ?? Infinity) - (b.endedBy ?? Infinity));
  if (left.length === 0) return nothing;
  const more = left.length - LISTED;
  return html`<h3>In flight, in order of arrival</h3><ul class="way messages">${left
    .slice(0, LISTED)
    .map(
      (flight) =>
        html`<li><button @click=${() => show.select({ of: 'message', id: flight.id })}>${swatch(kindColour(flight.kind), isAnswer(flight.kind))}${shortName(machines[flight.from].name)} → ${shortName(machines[flight.to].name)} ${shortKind(flight.kind)}</button></li>`,
    )}${more > 0 ? html`<li class="quiet">and ${more} more</li>` : nothing}</ul>`;
}

function machine(show: Show, frame: Frame, place: number): TemplateResult {
  const { machines, stores } = show.current!.opened.layout;
  const { name, zone, isServer } = machines[place];
  const view = frame.views[place];
  if (!isServer) {
    const own = frame.calls.filter(({ from }) => from === place).slice(-6);
    return html`<section class="chosen sheet">${selectionTitle(show, shortName(name))}<p class="quiet">This machine never fails. You can drop or delay its messages like any others.</p>
      <ul class="way">${own.map((call) => html`<li>${call.text}${answerOf(call)}</li>`)}</ul></section>`;
  }
  const part = view.parts.find(({ service }) => stores.includes(service));
  const running = view.power === 'up' ? part : undefined;
  const left = timeoutLeft(running, frame.time);
  return html`<section class="chosen sheet">${selectionTitle(show, name)}
    <p class="quiet">${stateOf(view)}; zone ${zone}${left === undefined ? '' : `; election timeout in ${formatLeft(left)}`}${running?.waits === undefined ? '' : `; waits for ${running.waits}`}</p>
    ${timeNote(show)}
    <p class="actions">${undo(show, frame.faultState, place)}${faults(show, frame, place)}${running && timeOut(show, place, running)}
      ${running && html`${calls(show, running.service, name)}${adminOperations(show, frame, name, running)}`}</p>
    ${part === undefined || view.power === 'down' ? nothing : everything(show, place)}</section>`;
}

function faults(show: Show, { views, faultState }: Frame, place: number): TemplateResult | typeof nothing {
  const { power } = views[place];
  if (power === 'down' || power === 'off') return nothing;
  const target = { machine: show.current!.opened.layout.machines[place].name, at: show.now() };
  const isCutOff = faultState.faults.some(({ effects, at }) => isolatesNodes(effects) && at.includes(place));
  return html`${actionButton(show, 'Crash', { do: 'crash', ...target }, 'power failure: unsynced data is lost')}
    ${power === 'paused' ? nothing : actionButton(show, 'Pause', { do: 'pause', ...target }, 'the process freezes without noticing')}
    ${isCutOff ? nothing : actionButton(show, 'Cut off', { do: 'isolate', ...target }, 'no message reaches the node or leaves it')}`;
}

/** A replica that shows no election timeout may still have a timer that makes it act, which the engine finds by trial. */
function timeOut(show: Show, place: number, { state, timeoutAt }: ServiceStatus): TemplateResult | typeof nothing {
  if (state === 'leader' || timeNote(show) !== undefined) return nothing;
  if (timeoutAt === undefined && (show.playing || !show.current!.hasTimer(show.now(), place))) return nothing;
  return action(
    'Let it time out',
    () => void fireTimer(show, place),
    'advances its clock until a timer fires that makes it act',
  );
}

/** With a way back to the list of what can be chosen. */
export const selectionTitle = (show: Show, name: TemplateResult | string): TemplateResult =>
  html`<div class="heading"><h2>${name}</h2><button class="small" aria-label="Clear selection" title="Clear selection (Escape)" @click=${() => show.select(undefined)}>×</button></div>`;

const calls = (show: Show, store: string, via: string): TemplateResult =>
  html`${(['write', 'read'] as const).map((one) => actionButton(show, one === 'write' ? 'Write here' : 'Read here', { do: one, store, key: 'x', via, at: show.now() }))}`;

/** What an operator tells the leader of the store. */
function adminOperations(
  show: Show,
  frame: Frame,
  name: string,
  replica: ServiceStatus,
): TemplateResult | typeof nothing {
  const { service: store, state, votes } = replica;
  if (votes === undefined || !hasLeader(frame, store)) return nothing;
  const operation = (label: string, what: 'transfer-leadership' | 'add-voter' | 'remove') =>
    actionButton(show, label, { do: what, store, machine: name, at: show.now() });
  if (!votes) return operation('Promote to voter', 'add-voter');
  const voters = replicasOf(frame, store).filter((other) => other.votes).length;
  return html`${state === 'leader' ? nothing : operation('Transfer leadership to it', 'transfer-leadership')}${voters > 1 ? operation('Remove its vote', 'remove') : nothing}`;
}

/** The machine's full state, which is fetched when the user opens it. */
function everything(show: Show, place: number): TemplateResult {
  const toggle = (event: Event): void => {
    show.inspect((event.target as HTMLDetailsElement).open ? place : undefined);
  };
  return html`<details @toggle=${toggle}><summary>Full state</summary><pre class="state">${show.inspector.text}</pre></details>`;
}

const undo = (show: Show, { faults }: FaultState, place: number): unknown[] =>
  faults
    .filter(({ at }) => at.includes(place))
    .map(({ name, effects, text }) =>
      actionButton(show, undoLabel(effects) ?? `End the ${text}`, {
        do: 'heal',
        fault: name,
        at: show.now(),
      }),
    );

function message(show: Show, frame: Frame, id: number): TemplateResult {
  const { machines } = show.current!.opened.layout;
  const flight = show.current!.segmentOf(show.moment.event)?.flights.find((one) => one.id === id);
  if (flight === undefined)
    return html`<section class="chosen sheet">${selectionTitle(show, 'A message')}<p class="quiet">It is no longer in flight.</p></section>`;
  const { kind, text, lost, endedBy } = flight;
  const from = machines[flight.from];
  const to = machines[flight.to];
  const isInFlight = (endedBy ?? Infinity) > show.moment.event;
  const fate = isInFlight ? '' : lost === undefined ? ' It has arrived.' : ` It was lost: ${lost}.`;
  return html`<section class="chosen sheet">${selectionTitle(show, html`${swatch(kindColour(kind), isAnswer(kind))}${shortKind(kind)}`)}
    <p class="quiet">${shortName(from.name)} → ${shortName(to.name)}: ${text}.${fate}</p>
    ${timeNote(show)}<p class="actions">${meddling(show, frame, flight, isInFlight)}
    ${endedBy === undefined || !isInFlight ? nothing : action(lost === undefined ? 'See it arrive' : 'See it end', () => show.seek({ event: endedBy }))}</p></section>`;
}

/** What can be done to one message: also to one that has arrived, as if it had not. */
function meddling(show: Show, { faultState }: Frame, flight: SentMessage, isInFlight: boolean): TemplateResult {
  const { machines } = show.current!.opened.layout;
  const { from, to, kind, before, sent, lost, leaves } = flight;
  if (lost !== undefined && !isInFlight) return html``;
  const means: Omit<MessageAction, 'do'> = { from: machines[from].name, to: machines[to].name, kind, before, at: sent };
  const isCut = faultState.cut.some((pair) => pair.includes(from) && pair.includes(to));
  return html`${isInFlight && !isCut ? actionButton(show, 'Deliver it now', { do: 'deliver', ...means, by: Math.max(show.now() - sent, 0) }) : nothing}
    ${isInFlight && leaves !== undefined && show.now() < leaves ? nothing : actionButton(show, 'Hold it', { do: 'hold', ...means }, 'until you deliver it, or for 10 s')}${actionButton(show, 'Lose it', { do: 'drop', ...means })}`;
}
