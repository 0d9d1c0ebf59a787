/** What a protocol lab makes of a student's file, and of a teacher's mistakes. */
import { runInThisContext } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { scriptOf } from '../../../../src/algorithms/one-function/source.ts';
import { judgeRule } from '../../../../src/search/protocols/lab/judge-rule.ts';
import { defineLab, type ProtocolLab } from '../../../../src/search/protocols/lab/protocol-lab.ts';
import type { SystemDefinition } from '../../../../src/search/protocols/system.ts';

const lock = (mayGrant: (server: object) => unknown, faults: 'crash'[] = []): SystemDefinition => ({
  name: 'lock',
  nodes: { server: 1 },
  operations: ['acquire'],
  faults,
  create(env) {
    const state = { holders: [] as { call: number }[] };
    return {
      state,
      request(_, call) {
        const isGranted = mayGrant(state);
        if (isGranted) state.holders.push({ call });
        env.reply(call, isGranted);
      },
    };
  },
  always: { 'one-holder': ({ history }) => history.filter(({ result }) => result).length <= 1 },
  eventually: { granted: ({ history }) => history.length === 0 || history.some(({ result }) => result) },
});

const LAB: ProtocolLab = {
  title: 'Lock',
  description: '',
  system: lock,
  rule: { name: 'mayGrant', parameters: ['server'], returns: [true, false] },
  starter: '',
  runs: 50,
};

const judgeFile = (text: string, lab = LAB) =>
  judgeRule(lab, { factory: runInThisContext(scriptOf(text, 'mayGrant')), log() {} });
const judge = (body: string) => judgeFile(`export function mayGrant(server) { ${body} }`);

describe('a rule', () => {
  it('passes, or is broken on safety or on liveness', () => {
    expect(judge('return server.holders.length === 0')).toMatchObject({ verdict: 'passed', report: { runs: 50 } });
    expect(judge('return true')).toMatchObject({ walkthrough: { property: 'one-holder', stepCount: 2 } });
    expect(judge('return false')).toMatchObject({ walkthrough: { property: 'granted' } });
  });

  it('cannot change its node', () => {
    expect(judge('return server.holders.splice(0).length === 0').verdict).toBe('passed');
  });

  it('has variables that last until its node crashes', () => {
    const text = 'let calls = 0; export const mayGrant = () => calls++ === 0;';
    expect(judgeFile(text).verdict).toBe('passed');
    const crashing = { ...LAB, system: (rule: () => unknown) => ({ ...lock(rule, ['crash']), eventually: {} }) };
    expect(judgeFile(text, crashing)).toMatchObject({ walkthrough: { property: 'one-holder', stepCount: 4 } });
  });

  it('draws the same random numbers in every search', () => {
    const text = 'return server.holders.length === 0 || Math.random() < 0.1';
    expect(judge(text)).toEqual({ ...judge(text), verdict: 'broken' });
  });

  it.each([
    ['return server.holder === null', 'server has no field "holder": did you mean holders?'],
    [
      'return !server.holders.some((each) => each.cal >= 0)',
      'server.holders[…] has no field "cal": did you mean call?',
    ],
    ['', 'mayGrant returned nothing, but must return true or false'],
    ['return Promise.reject(1)', 'mayGrant returned a promise, but must return true or false'],
    ['throw 7', 'it throws 7'],
    ['return Date.now() > 0', 'the real clock'],
    ['return mayGrant(server)', 'Maximum call stack'],
  ])('fails with `%s`', (body, message) => {
    expect(judge(body)).toMatchObject({ verdict: 'failed', error: { message: expect.stringContaining(message) } });
  });

  it('fails with its arguments, even if the protocol catches its error', () => {
    const forgiving = (rule: (server: object) => unknown) =>
      lock((server) => {
        try {
          return rule(server);
        } catch {
          return false;
        }
      });
    const text = 'export const mayGrant = ({ holders }) => holders.length === 0 || nope;';
    expect(judgeFile(text, { ...LAB, system: forgiving })).toMatchObject({
      error: { kind: 'ReferenceError', given: ['server = {holders: [{call: 0}]}'] },
    });
  });
});

describe('the decisions that a violation needs', () => {
  const stepsOf = (judged: ReturnType<typeof judge>) => judged.verdict === 'broken' && judged.walkthrough.needed;
  const ALTERNATING = 'let calls = 0; export const mayGrant = () => calls++ !== 1;';

  it.each([LAB.rule, { ...LAB.rule, returns: undefined }])(
    'are both grants, and not the refusal between them',
    (rule) => {
      expect(stepsOf(judgeFile(ALTERNATING, { ...LAB, rule }))).toEqual([
        { step: 1, result: 'true', instead: 'false', mayBeRight: true },
        { step: 3, result: 'true', instead: 'false', mayBeRight: true },
      ]);
    },
  );

  it('are only the second grant, if the lab has a solution', () => {
    const solution = (server: unknown) => (server as { holders: [] }).holders.length === 0;
    expect(stepsOf(judgeFile(ALTERNATING, { ...LAB, solution }))).toEqual([
      { step: 3, result: 'true', instead: 'false' },
    ]);
  });

  it('may be right if several differ from the solution', () => {
    const needed = stepsOf(judgeFile(ALTERNATING, { ...LAB, solution: () => false }));
    expect(needed).toMatchObject([{ mayBeRight: true }, { mayBeRight: true }]);
  });

  it('are the refusal, for liveness', () => {
    expect(stepsOf(judge('return false'))).toEqual([{ step: 1, result: 'false', instead: 'true', mayBeRight: true }]);
  });

  it('are found if the protocol asks twice, and not if it would ask for ever', () => {
    const asking = (ask: (rule: () => unknown) => unknown) =>
      stepsOf(judgeFile('export const mayGrant = () => true;', { ...LAB, system: (rule) => lock(() => ask(rule)) }));
    expect(asking((rule) => rule() || rule())).toHaveLength(2);
    expect(asking((rule) => [rule(), rule(), rule()][1])).toMatchObject([{ call: 1 }, { call: 1 }]);
    const untilGranted = (rule: () => unknown): boolean => {
      while (!rule());
      return true;
    };
    expect(asking(untilGranted)).toEqual([]);
  });
});

describe('defineLab', () => {
  it.each([
    [{ hint: ['x'] }, 'did you mean hints?'],
    [{ properties: { 'one-holders': 'x' } }, 'did you mean one-holder?'],
    [{ draws: { logs: 'log' } }, 'did you mean log?'],
    [{ runs: 0 }, 'runs must be a whole number from 1 on'],
    [{ rule: { name: 'may grant', parameters: [] } }, 'rule.name must be the name of a function'],
    [{ rule: { name: 'a' } }, 'rule.parameters must be a list of names'],
    [{ system: lock(() => true) }, 'system must be a function from a rule to a protocol definition'],
    [{ starter: () => true }, 'starter must be a text'],
  ])('refuses %j', (change, message) => {
    expect(() => defineLab({ ...LAB, ...change } as never)).toThrow(message);
  });
});
