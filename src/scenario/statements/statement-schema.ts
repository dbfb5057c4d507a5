import * as v from 'valibot';
import type { ArithmeticExpr, Statement } from '../../sim/database/statements/statement.ts';
import {
  alterTableSchema,
  createDatabaseSchema,
  createTableSchema,
  removalSchemas,
  showSchemas,
} from './definition-schema.ts';
import { rowSelectionFields, selectSchema, valuesSchema } from './select-schema.ts';
import { systemSchema } from './system-schema.ts';
import {
  decimalText,
  inputRowSchema,
  inputValueSchema,
  integerSchema,
  LONGEST_LOCK_WAIT_S,
  MAX_COLUMNS,
  MAX_EXPRESSION_DEPTH,
  MAX_ROWS,
  nameSchema,
  names,
  table,
  value,
} from './value-schema.ts';

const yes = v.exactOptional(v.literal(true));
const operands = [
  value,
  v.strictObject({ of: nameSchema }),
  v.strictObject({ inserted: nameSchema }),
];

function termWithin(depth: number): v.GenericSchema<unknown, ArithmeticExpr> {
  if (depth === 0) return v.union(operands);
  const side = termWithin(depth - 1);
  const op = v.picklist(['+', '-', '*', '/']);
  return v.union([...operands, v.strictObject({ op, left: side, right: side })]);
}

const assignment = v.union([
  v.strictObject({ column: nameSchema, value: inputValueSchema }),
  v.strictObject({
    column: nameSchema,
    of: nameSchema,
    plus: v.union([integerSchema, decimalText]),
  }),
  v.strictObject({ column: nameSchema, inserted: nameSchema }),
  v.strictObject({ column: nameSchema, term: termWithin(MAX_EXPRESSION_DEPTH) }),
]);
const assignments = v.pipe(v.array(assignment), v.maxLength(MAX_COLUMNS));
const updateSchema = v.strictObject({
  kind: v.literal('update'),
  set: assignments,
  ...rowSelectionFields,
});
const deleteSchema = v.strictObject({ kind: v.literal('delete'), ...rowSelectionFields });

/** A statement tree from outside: every field known, every list and text bounded. */
export const statementSchema: v.GenericSchema<unknown, Statement> = v.variant('kind', [
  createDatabaseSchema,
  v.strictObject({ kind: v.literal('use'), database: nameSchema }),
  createTableSchema,
  v.strictObject({
    kind: v.literal('insert'),
    table,
    columns: v.nullable(names),
    rows: v.pipe(v.array(inputRowSchema), v.maxLength(MAX_ROWS)),
    onDuplicate: v.union([assignments, v.picklist(['ignore', 'replace'])]),
  }),
  updateSchema,
  deleteSchema,
  selectSchema,
  v.strictObject({
    kind: v.literal('explain'),
    of: v.variant('kind', [selectSchema, updateSchema, deleteSchema]),
  }),
  alterTableSchema,
  ...removalSchemas,
  ...showSchemas,
  valuesSchema,
  v.strictObject({ kind: v.literal('begin'), readOnly: yes, snapshot: yes }),
  v.strictObject({
    kind: v.picklist(['savepoint', 'rollback-to', 'release-savepoint']),
    name: nameSchema,
  }),
  v.strictObject({
    kind: v.literal('set-isolation'),
    level: v.picklist(['repeatable-read', 'read-committed']),
  }),
  v.strictObject({
    kind: v.literal('set-consistency'),
    level: v.picklist(['', 'eventual', 'session', 'global']),
  }),
  v.strictObject({
    kind: v.literal('set-lock-wait'),
    seconds: v.pipe(integerSchema, v.minValue(1), v.maxValue(LONGEST_LOCK_WAIT_S)),
  }),
  v.strictObject({ kind: v.literal('set-read-committed'), on: v.boolean() }),
  systemSchema,
  v.strictObject({ kind: v.literal('commit') }),
  v.strictObject({ kind: v.literal('rollback') }),
]);
