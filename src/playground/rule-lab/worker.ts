/** The worker of a protocol lab. Its script has three parts: the student's file, this search, and the lab. */
import { defineSystem } from '../../search/protocols/define-system.ts';
import { judgeRule, type RuleVerdict } from '../../search/protocols/lab/judge-rule.ts';
import { defineLab } from '../../search/protocols/lab/protocol-lab.ts';
import { print, reportProgress, serve } from '../engine/serve.ts';
import { ownFactory } from '../lab/own-script.ts';
import { LAB_HOST, type LabHost } from './carried-lab.ts';

export interface RuleQuestions {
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
      judge: () => judgeRule(lab, { factory: ownFactory(), log: print }, { onProgress }),
    } satisfies RuleQuestions),
};
Reflect.set(globalThis, LAB_HOST, host);
