/** The way from what a run came to, to the run itself. */
import { type Html, html } from './html.ts';

/** `href`: of a playground. */
export const playLink = (href: string): Html =>
  html`<p class="play"><a href="${href}">Play this run</a> <span class="quiet">watch it, step back, inject faults</span></p>`;
