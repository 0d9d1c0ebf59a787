/** The script of a counterexample's page. The address names the step, so a link can point at one. */
import { WALKTHROUGH_IDS, type Walkthrough } from '../walkthrough/walkthrough.ts';
import { element, embeddedData, markReady } from './parts/dom.ts';
import { WalkthroughView } from './walkthrough/walkthrough-view.ts';

const view = new WalkthroughView(embeddedData<Walkthrough>(WALKTHROUGH_IDS.data), (step) =>
  history.replaceState(null, '', `#step=${step}`),
);

function followAddress(): void {
  const [, step] = /^#step=(\d+)$/.exec(location.hash) ?? [];
  if (step !== undefined) view.goTo(Number(step));
}

element(WALKTHROUGH_IDS.view).replaceChildren(view.element);
view.draw();
followAddress();
addEventListener('hashchange', followAddress);
markReady();
