import { charsetOf, DEFAULT_COLLATION } from '../collation/families.ts';
import { coerceToColumnType } from '../statements/coerce.ts';
import { isIntegerType, isTextType } from '../statements/column-type.ts';
import type { ColumnDefinition } from '../statements/definition.ts';

/** Gives a new column its table's collation, unless it has its own, and rounds its default. */
export function resolveColumn<C extends ColumnDefinition>(
  column: C,
  inherited = DEFAULT_COLLATION,
): C {
  const { type, default: value } = column;
  const collate =
    column.collate === '_bin' ? `${charsetOf(inherited)}_bin` : (column.collate ?? inherited);
  return {
    ...column,
    ...(isTextType(type) &&
      collate !== DEFAULT_COLLATION && {
        collate: collate.toLowerCase().replace('binary_bin', 'binary'),
      }),
    ...(typeof value === 'string' &&
      !isIntegerType(type) && { default: coerceToColumnType(column, value) }),
  };
}
