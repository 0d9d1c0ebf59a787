/** The keys `product` and `settings` in the schema and in lists. The decoder never sees them: `expand-products.ts` has replaced them. */
import { products } from '../../products/registry.ts';
import type { JsonSchema, Shape } from '../decode/shape.ts';

const SETTINGS: JsonSchema = {
  description:
    "the path of the product's configuration file, or a mapping in the product's own words. In a mapping, `file` names one or " +
    "more files, and the other keys replace their settings (default: the product's own defaults)",
  type: ['string', 'object'],
};

/** The shape of a kind of service, with the two keys if a product applies to the kind. */
export const withProductKeys = <T>(kind: string, shape: Shape<T>): Shape<T> => ({
  ...shape,
  schema(definitions) {
    const names = [...products.values()].filter(({ kinds }) => kinds.includes(kind)).map(({ name }) => name);
    const description = `a real product, whose settings expand into the other keys: ${names.join(', ')}. Written keys win`;
    const extend = (schema: JsonSchema): JsonSchema =>
      'anyOf' in schema
        ? { ...schema, anyOf: (schema.anyOf as readonly JsonSchema[]).map(extend) }
        : {
            ...schema,
            properties: {
              ...(schema.properties as JsonSchema),
              product: { enum: names, description },
              settings: SETTINGS,
            },
          };
    return names.length === 0 ? shape.schema(definitions) : extend(shape.schema(definitions));
  },
});
