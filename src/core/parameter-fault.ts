/** Validates the declaration of an algorithm's option. A plug-in may not have been type-checked. */
import type { Parameter, ParameterType, ParameterValue } from './parameters.ts';

interface Form {
  /** How a default of the type is written in code. */
  readonly form: string;
  fits(value: ParameterValue): boolean;
}

const isNumber = (value: ParameterValue): boolean => typeof value === 'number' && !Number.isNaN(value);
const isText = (value: ParameterValue): boolean => typeof value === 'string';
const isRange = (value: ParameterValue): boolean =>
  typeof value === 'object' && value !== null && 'min' in value && 'max' in value && !('kind' in value);

const FORMS: Readonly<Record<Extract<ParameterType, string>, Form>> = {
  boolean: { form: 'true or false', fits: (value) => typeof value === 'boolean' },
  integer: {
    form: 'a whole number',
    fits: (value) => isNumber(value) && (Number.isInteger(value) || value === Number.POSITIVE_INFINITY),
  },
  number: { form: 'a number', fits: isNumber },
  share: { form: 'a number such as 0.1 for 10%', fits: isNumber },
  duration: { form: 'a number of microseconds', fits: isNumber },
  'duration-range': { form: '{ min, max } in microseconds', fits: isRange },
  'random-duration': {
    form: "a distribution in microseconds, such as { kind: 'constant', value: 1000 }",
    fits: (value) => isNumber(value) || (typeof value === 'object' && value !== null && 'kind' in value),
  },
  size: { form: 'a number of bytes', fits: isNumber },
  rate: { form: 'a number per second', fits: isNumber },
  bandwidth: { form: 'a number of bytes per second', fits: isNumber },
  ppm: { form: 'a number of millionths', fits: isNumber },
  text: { form: 'a text', fits: isText },
  target: { form: 'a text', fits: isText },
};

/** Returns the problem as a sentence without a full stop, or undefined if the declaration is valid. */
export function parameterFault(parameter: Parameter): string | undefined {
  if (typeof parameter !== 'object' || parameter === null)
    return "is not a record such as { type: 'integer', doc: '…' }";
  const { type, default: usual, doc } = parameter;
  const oneOf = typeof type === 'object' && type !== null ? type.oneOf : undefined;
  if (oneOf === undefined && !(typeof type === 'string' && type in FORMS)) {
    return `has the type ${JSON.stringify(type)}: types are ${Object.keys(FORMS).join(', ')}, and { oneOf: [names] }`;
  }
  if (typeof doc !== 'string') return 'has no doc: one line that says what it does';
  if (usual === undefined) return undefined;
  const { form, fits } =
    oneOf === undefined
      ? FORMS[type as keyof typeof FORMS]
      : { form: `one of ${oneOf.join(', ')}`, fits: (value: ParameterValue) => oneOf.includes(value as string) };
  return fits(usual) ? undefined : `has the default ${JSON.stringify(usual)}, which must be ${form}`;
}
