/** What a setting declares about itself for comparisons: its name in words, and its role as an axis. */
import type { AxisRole } from '../compare-spec.ts';
import type { JsonSchema, Shape } from './shape.ts';

export interface SettingDeclaration {
  /** A noun phrase that is clear alone. Empty for a key that only groups others, or gives the form of a value. */
  readonly title?: string;
  /** It holds for the keys inside the setting too, unless they declare their own. */
  readonly role?: AxisRole;
}

/** A symbol is not copied or serialized, so the published JSON Schema has no keyword that a strict validator would refuse. */
const DECLARATION = Symbol('declaration');

type DeclaringSchema = JsonSchema & { readonly [DECLARATION]?: SettingDeclaration };

export const declarationOf = (schema: DeclaringSchema): SettingDeclaration => schema[DECLARATION] ?? {};

/** A shape, or a key of a record. */
type Part = Pick<Shape<unknown>, 'schema'>;

const declaring = <P extends Part>(declaration: SettingDeclaration, part: P): P => ({
  ...part,
  schema: (definitions): DeclaringSchema => {
    const schema = part.schema(definitions);
    return { ...schema, [DECLARATION]: { ...declarationOf(schema), ...declaration } };
  },
});

/** For a setting whose key is no good name in a chart. */
export const titled = <P extends Part>(title: string, part: P): P => declaring({ title }, part);

/** For a setting that describes what happens to a design. */
export const asCondition = <P extends Part>(part: P): P => declaring({ role: 'condition' }, part);

/** For a part of the design inside a condition. Outside of conditions, every setting is a choice. */
export const asChoice = <P extends Part>(part: P): P => declaring({ role: 'choice' }, part);
