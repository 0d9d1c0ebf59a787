/** Closes the open function of a lab with a student's file. The result is an ordinary protocol definition. */
import { describeValue, seededRandom, type UserFunction } from '../../../algorithms/one-function/one-function.ts';
import { evaluateFile, type StudentFile } from '../../../algorithms/one-function/source.ts';
import { strictPrototype } from '../../../algorithms/one-function/strict-fields.ts';
import { getOrCreate } from '../../../core/get-or-create.ts';
import { validSystem } from '../define-system.ts';
import { MISUSE } from '../messages.ts';
import { copyOf, isRecord } from '../plain-data.ts';
import type { SystemDefinition, SystemEnvironment } from '../system.ts';
import { outlineOf, type ProtocolLab } from './protocol-lab.ts';

/** The event that a node reports for each call of the rule. Its `type` is the rule's name. */
export interface RuleCall {
  /** By the name of the parameter. */
  readonly given: Readonly<Record<string, unknown>>;
  /** Absent if the rule has thrown. */
  readonly returns?: unknown;
}

const prototypes = new Map<string, object>();

/** A copy, so that a rule cannot change its node. `path` names it in the error for a misspelt field. */
function strictCopy(value: unknown, path: string): unknown {
  if (Array.isArray(value)) return value.map((item) => strictCopy(item, `${path}[…]`));
  if (!isRecord(value)) return copyOf(value);
  const copy = Object.create(getOrCreate(prototypes, path, () => strictPrototype(path)));
  for (const [key, part] of Object.entries(value)) copy[key] = strictCopy(part, `${path}.${key}`);
  return copy;
}

/** The reverse, for a result that holds a part of the arguments. */
function plainCopy(value: unknown): unknown {
  if (Array.isArray(value)) return Array.from(value, plainCopy);
  if (Object.prototype.toString.call(value) !== '[object Object]') return value;
  return Object.fromEntries(Object.entries(value as object).map(([key, part]) => [key, plainCopy(part)]));
}

function checkedResult({ rule: { name, returns } }: ProtocolLab, result: unknown): unknown {
  // A rejection would end the thread before the message is read.
  if (result instanceof Promise) result.catch(() => {});
  const isValue = result !== undefined && typeof result !== 'function' && !(result instanceof Promise);
  if (returns?.includes(result) ?? isValue) return plainCopy(result);
  throw new TypeError(MISUSE.badResult(name, describeValue(result), returns));
}

/** The file is evaluated anew at every start of a node, so its variables are that node's memory, and a crash loses them. */
function ruleOfNode(
  lab: ProtocolLab,
  file: StudentFile,
  env: SystemEnvironment,
  { onError, intercept }: RuleHooks,
): UserFunction {
  const { name, parameters } = lab.rule;
  let rule: unknown;
  return (...values) => {
    const given = Object.fromEntries(parameters.map((parameter, i) => [parameter, values[i]]));
    try {
      rule ??= evaluateFile(
        file,
        seededRandom(() => env.random()),
      );
      if (typeof rule !== 'function') throw new TypeError(MISUSE.expected(name, 'a function'));
      const own = checkedResult(lab, rule(...parameters.map((parameter, i) => strictCopy(values[i], parameter))));
      const returns = intercept ? intercept({ given, returns: own }) : own;
      env.report({ type: name, given, returns });
      return returns;
    } catch (error) {
      onError?.(error, given);
      throw error;
    }
  };
}

interface RuleHooks {
  /** Gets what the rule has thrown, even if the protocol catches it. */
  onError?(error: unknown, given: RuleCall['given']): void;
  /** Returns what the protocol gets in place of the rule's result. */
  intercept?(call: RuleCall): unknown;
}

export const withRule = (lab: ProtocolLab, file: StudentFile, hooks: RuleHooks): SystemDefinition => ({
  ...outlineOf(lab),
  create: (env, place) => validSystem(lab.system(ruleOfNode(lab, file, env, hooks))).create(env, place),
  stateIsComplete: false,
});
