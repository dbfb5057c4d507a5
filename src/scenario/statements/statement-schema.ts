/**
 * Validates SQL statement trees from untrusted sources such as links and scenario files. Runs store
 * statements already parsed, so the trees are checked against these schemas before they reach the
 * engine.
 *
 * `statementSchema` combines the schemas for DDL (`definition-schema.ts`), queries
 * (`select-schema.ts`) and instance-level commands (`system-schema.ts`). `value-schema.ts` holds
 * the shared value types and size limits.
 */
import * as v from 'valibot';
import type { Statement } from '../../sim/database/statements/statement.ts';
import {
  alterTableSchema,
  createDatabaseSchema,
  createTableSchema,
  dropAndTruncateSchemas,
  showSchemas,
} from './definition-schema.ts';
import { rowSelectionFields, selectSchema, selectWithoutTableSchema } from './select-schema.ts';
import { systemStatementSchema } from './system-schema.ts';
import {
  arithmeticSchema,
  decimalStringSchema,
  identifierListSchema,
  identifierSchema,
  inputRowSchema,
  inputValueSchema,
  integerSchema,
  MAX_COLUMNS,
  MAX_LOCK_WAIT_S,
  MAX_ROWS,
  objectOfKind,
  optionalTrue,
  tableNameSchema,
} from './value-schema.ts';

const assignment = v.union([
  v.strictObject({ column: identifierSchema, value: inputValueSchema }),
  v.strictObject({
    column: identifierSchema,
    of: identifierSchema,
    plus: v.union([integerSchema, decimalStringSchema]),
  }),
  v.strictObject({ column: identifierSchema, inserted: identifierSchema }),
  v.strictObject({ column: identifierSchema, term: arithmeticSchema }),
]);
const assignments = v.pipe(v.array(assignment), v.maxLength(MAX_COLUMNS));
const updateSchema = objectOfKind('update', {
  set: assignments,
  ...rowSelectionFields,
});
const deleteSchema = objectOfKind('delete', { ...rowSelectionFields });

/**
 * The schema of a statement tree. It rejects unknown fields and limits the length of every list and
 * string.
 */
export const statementSchema: v.GenericSchema<unknown, Statement> = v.variant('kind', [
  createDatabaseSchema,
  objectOfKind('use', { database: identifierSchema }),
  createTableSchema,
  objectOfKind('insert', {
    table: tableNameSchema,
    columns: v.nullable(identifierListSchema),
    rows: v.pipe(v.array(inputRowSchema), v.maxLength(MAX_ROWS)),
    onDuplicate: v.union([assignments, v.picklist(['ignore', 'replace'])]),
    isComplete: optionalTrue,
    isDistinct: optionalTrue,
  }),
  updateSchema,
  deleteSchema,
  selectSchema,
  objectOfKind('explain', {
    of: v.variant('kind', [selectSchema, updateSchema, deleteSchema]),
  }),
  alterTableSchema,
  ...dropAndTruncateSchemas,
  ...showSchemas,
  selectWithoutTableSchema,
  objectOfKind('begin', { readOnly: optionalTrue, snapshot: optionalTrue }),
  v.strictObject({
    kind: v.picklist(['savepoint', 'rollback-to', 'release-savepoint']),
    name: identifierSchema,
  }),
  objectOfKind('set-isolation', {
    level: v.picklist(['repeatable-read', 'read-committed']),
  }),
  objectOfKind('set-consistency', {
    level: v.picklist(['', 'eventual', 'session', 'global']),
  }),
  objectOfKind('set-lock-wait', {
    seconds: v.pipe(integerSchema, v.minValue(1), v.maxValue(MAX_LOCK_WAIT_S)),
  }),
  objectOfKind('set-read-committed', { on: v.boolean() }),
  objectOfKind('set-foreign-key-checks', {
    on: v.boolean(),
    isImport: optionalTrue,
  }),
  systemStatementSchema,
  objectOfKind('commit', {}),
  objectOfKind('rollback', {}),
]);
