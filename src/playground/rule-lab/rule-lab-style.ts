import { SIDE_WIDTH } from '../lab/lab-style.ts';

/** What a protocol lab adds to the style of the other labs. */
export const RULE_LAB_STYLE = `
.rule-verdict { display: flex; align-items: start; justify-content: space-between; gap: 1rem; scroll-margin: 1rem; }
.rule-verdict .action { flex: none; }
.lab.rule-lab .answer { min-height: 0; margin-bottom: 0.1rem; font-size: 1.125rem; }
.rule-lab progress { width: 100%; accent-color: var(--accent); }
.rule-lab h2 { margin-top: 1.2rem; }
.rule-lab .workbench { margin-top: 0; }
.rule-lab .properties { margin: 0.5rem 0 0; padding: 0; list-style: none; line-height: 1.5; }
.rule-lab .properties li { display: flex; }
.rule-lab .properties span { flex: none; width: 1.4em; }
.rule-lab .properties .bad { font-weight: 620; }
.rule-lab .hints { margin: 0.5rem 0 0; padding-left: 1.4em; line-height: 1.45; }
.rule-lab .hints li { margin-bottom: 0.3rem; }
.rule-lab.is-reading { --editor-height: 75vh; }
@media (min-width: 60rem) {
  .lab.rule-lab { grid-template-columns: minmax(0, 1fr) ${SIDE_WIDTH.withEditor}px; }
  .lab.rule-lab.is-reading { grid-template-columns: minmax(0, 2fr) minmax(0, 3fr); }
}
`;
