import * as v from 'valibot';
import {
  INTEGER_MAX_VALUES,
  type IntegerKind,
  TYPE_LIMITS,
} from '../../sim/database/statements/column-type.ts';
import { whereSchema } from './select-schema.ts';
import {
  boundedArray,
  identifierListSchema,
  identifierSchema,
  integerBetween,
  integerSchema,
  literalSchema,
  MAX_COLUMNS,
  objectOfKind,
  optionalTrue,
  stringSchema,
  tableNameSchema,
} from './value-schema.ts';

const integerKinds = Object.keys(INTEGER_MAX_VALUES) as IntegerKind[];

const columnTypeSchema = v.variant('kind', [
  v.strictObject({
    kind: v.picklist(integerKinds),
    unsigned: optionalTrue,
    zerofill: v.exactOptional(integerBetween(1, 255)),
  }),
  v.strictObject({ kind: v.picklist(['boolean', 'date']) }),
  objectOfKind('text', { isTiny: optionalTrue }),
  objectOfKind('double', {
    single: optionalTrue,
    digits: v.exactOptional(integerBetween(1, 255)),
    scale: v.exactOptional(integerBetween(0, 30)),
  }),
  v.strictObject({
    kind: v.picklist(['varchar', 'char']),
    length: integerBetween(1, 65_535),
    members: v.exactOptional(boundedArray(stringSchema, 2_000)),
  }),
  objectOfKind('decimal', {
    digits: integerBetween(1, TYPE_LIMITS.decimal),
    scale: integerBetween(0, TYPE_LIMITS.decimal),
  }),
  v.strictObject({
    kind: v.picklist(['datetime', 'timestamp']),
    fraction: v.exactOptional(integerBetween(1, TYPE_LIMITS.fraction)),
  }),
]);

const columnSchema = v.strictObject({
  name: identifierSchema,
  type: columnTypeSchema,
  notNull: v.boolean(),
  default: v.exactOptional(
    v.union([literalSchema, v.strictObject({ is: v.picklist(['now', 'today']) })]),
  ),
  counts: optionalTrue,
  renews: optionalTrue,
  invisible: optionalTrue,
  collate: v.exactOptional(identifierSchema),
  comment: v.exactOptional(stringSchema),
});

/** These limits exceed the warnings about any statement that the console accepts. */
const longText = v.pipe(v.string(), v.maxLength(12_000));
const warnings = v.exactOptional(boundedArray(longText, 500));

const named = { name: identifierSchema, sql: longText, columns: identifierListSchema };
const refusal = v.exactOptional(longText);
const constraintSchema = v.variant('kind', [
  v.strictObject({
    kind: v.picklist(['unique', 'index']),
    ...named,
    isStorageKey: optionalTrue,
    prefixLengths: v.exactOptional(boundedArray(integerBetween(0, 65_535), MAX_COLUMNS)),
  }),
  objectOfKind('check', {
    ...named,
    violatedIf: whereSchema,
    refusal,
    format: v.exactOptional(v.picklist(['json', 'time', 'digits', 'ascii', 'latin1', 'utf8mb3'])),
    on: v.exactOptional(v.picklist(['insert', 'update', 'delete'])),
    isImplied: optionalTrue,
  }),
  objectOfKind('foreign-key', {
    ...named,
    parent: tableNameSchema,
    parentColumns: identifierListSchema,
    deleteRefusal: refusal,
    updateRefusal: refusal,
  }),
]);
const constraints = v.exactOptional(boundedArray(constraintSchema, 500));

export const createDatabaseSchema = objectOfKind('create-database', {
  name: identifierSchema,
  ifMissing: v.boolean(),
  collation: v.exactOptional(identifierSchema),
  warnings,
});

/**
 * The schema of CREATE TABLE. It also validates the table definitions in a volume's initial data.
 */
export const createTableSchema = objectOfKind('create-table', {
  name: tableNameSchema,
  columns: v.pipe(v.array(columnSchema), v.minLength(1), v.maxLength(MAX_COLUMNS)),
  primaryKey: identifierSchema,
  ifMissing: v.boolean(),
  indexes: v.exactOptional(v.pipe(v.array(identifierListSchema), v.maxLength(MAX_COLUMNS))),
  collation: v.exactOptional(identifierSchema),
  collate: v.exactOptional(identifierSchema),
  comment: v.exactOptional(stringSchema),
  countsFrom: v.exactOptional(v.pipe(integerSchema, v.minValue(1))),
  constraints,
  warnings,
});

const addedColumnSchema = v.strictObject({
  ...columnSchema.entries,
  after: v.exactOptional(identifierSchema),
});

export const alterTableSchema = objectOfKind('alter-table', {
  name: tableNameSchema,
  add: v.pipe(v.array(addedColumnSchema), v.maxLength(MAX_COLUMNS)),
  keyColumns: v.exactOptional(identifierListSchema),
  constraints,
  drop: v.exactOptional(
    boundedArray(
      v.strictObject({
        name: identifierSchema,
        kind: v.exactOptional(v.picklist(['unique', 'check', 'foreign-key'])),
      }),
      500,
    ),
  ),
  warnings,
});

export const dropAndTruncateSchemas = [
  objectOfKind('drop-database', {
    name: identifierSchema,
    ifThere: v.boolean(),
  }),
  objectOfKind('drop-table', {
    names: v.pipe(v.array(tableNameSchema), v.minLength(1), v.maxLength(MAX_COLUMNS)),
    ifThere: v.boolean(),
  }),
  objectOfKind('truncate-table', { name: tableNameSchema }),
] as const;

const like = v.exactOptional(stringSchema);
export const showSchemas = [
  objectOfKind('show-databases', { like }),
  objectOfKind('show-tables', {
    database: v.exactOptional(identifierSchema),
    like,
  }),
  v.strictObject({ kind: v.picklist(['describe', 'show-create-table']), table: tableNameSchema }),
] as const;
