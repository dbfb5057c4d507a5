import * as v from 'valibot';
import {
  INTEGER_MAX_VALUES,
  type IntegerKind,
  TYPE_LIMITS,
} from '../../sim/database/statements/column-type.ts';
import {
  integerSchema,
  MAX_COLUMNS,
  nameSchema,
  names,
  table,
  text,
  value,
} from './value-schema.ts';

const integerKinds = Object.keys(INTEGER_MAX_VALUES) as IntegerKind[];
const upTo = (min: number, max: number) => v.pipe(integerSchema, v.minValue(min), v.maxValue(max));
const yes = v.exactOptional(v.literal(true));

const columnType = v.variant('kind', [
  v.strictObject({ kind: v.picklist(integerKinds), unsigned: yes }),
  v.strictObject({ kind: v.picklist(['boolean', 'double', 'text', 'date']) }),
  v.strictObject({ kind: v.picklist(['varchar', 'char']), length: upTo(1, 65_535) }),
  v.strictObject({
    kind: v.literal('decimal'),
    digits: upTo(1, TYPE_LIMITS.decimal),
    scale: upTo(0, TYPE_LIMITS.decimal),
  }),
  v.strictObject({
    kind: v.picklist(['datetime', 'timestamp']),
    fraction: v.exactOptional(upTo(1, TYPE_LIMITS.fraction)),
  }),
]);

const column = v.strictObject({
  name: nameSchema,
  type: columnType,
  notNull: v.boolean(),
  default: v.exactOptional(v.union([value, v.strictObject({ is: v.literal('now') })])),
  counts: yes,
  renews: yes,
  comment: v.exactOptional(text),
});

export const createDatabaseSchema = v.strictObject({
  kind: v.literal('create-database'),
  name: nameSchema,
  ifMissing: v.boolean(),
});

/** CREATE TABLE, which a volume's first content is told with as well. */
export const createTableSchema = v.strictObject({
  kind: v.literal('create-table'),
  name: table,
  columns: v.pipe(v.array(column), v.minLength(1), v.maxLength(MAX_COLUMNS)),
  primaryKey: nameSchema,
  ifMissing: v.boolean(),
  indexes: v.exactOptional(v.pipe(v.array(names), v.maxLength(MAX_COLUMNS))),
  collate: v.exactOptional(nameSchema),
  comment: v.exactOptional(text),
  countsFrom: v.exactOptional(v.pipe(integerSchema, v.minValue(1))),
});

const addedColumn = v.strictObject({ ...column.entries, after: v.exactOptional(nameSchema) });

export const alterTableSchema = v.strictObject({
  kind: v.literal('alter-table'),
  name: table,
  add: v.pipe(v.array(addedColumn), v.minLength(1), v.maxLength(MAX_COLUMNS)),
});

/** DROP and TRUNCATE. */
export const removalSchemas = [
  v.strictObject({ kind: v.literal('drop-database'), name: nameSchema, ifThere: v.boolean() }),
  v.strictObject({
    kind: v.literal('drop-table'),
    names: v.pipe(v.array(table), v.minLength(1), v.maxLength(MAX_COLUMNS)),
    ifThere: v.boolean(),
  }),
  v.strictObject({ kind: v.literal('truncate-table'), name: table }),
] as const;

const like = v.exactOptional(text);
/** SHOW and DESCRIBE. */
export const showSchemas = [
  v.strictObject({ kind: v.literal('show-databases'), like }),
  v.strictObject({ kind: v.literal('show-tables'), database: v.exactOptional(nameSchema), like }),
  v.strictObject({ kind: v.picklist(['describe', 'show-create-table']), table }),
] as const;
