/** The worker of a protocol lab. Its script has three parts: the student's file if it is to run, this search, and the lab. */
import { freezeBuiltIns } from '../../algorithms/one-function/freeze-built-ins.ts';
import { defineSystem } from '../../search/protocols/define-system.ts';
import { judgeRule, type RuleVerdict } from '../../search/protocols/lab/judge-rule.ts';
import { wantedRule } from '../../search/protocols/lab/messages.ts';
import { defineLab } from '../../search/protocols/lab/protocol-lab.ts';
import { print, reportProgress, serve } from '../engine/serve.ts';
import { type OwnScript, ownFactory, ownScript } from '../lab/own-script.ts';
import { LAB_HOST, type LabHost } from './carried-lab.ts';

export interface RuleQuestions {
  ownScript(text: string): OwnScript;
  judge(): RuleVerdict;
}

export interface SearchProgress {
  readonly runs: number;
  readonly isShrinking: boolean;
}

const onProgress = (runs: number, isShrinking: boolean): void =>
  reportProgress({ runs, isShrinking } satisfies SearchProgress);

const host: LabHost = {
  defineLab,
  defineSystem,
  serve: (lab) =>
    serve({
      ownScript: (text) => ownScript(text, wantedRule(lab)),
      judge() {
        // Not at the rule's first call, since a run has replaced `Math.random` by then.
        freezeBuiltIns();
        return judgeRule(lab, { factory: ownFactory(), log: print }, { onProgress });
      },
    } satisfies RuleQuestions),
};
Reflect.set(globalThis, LAB_HOST, host);
