import { printArithmetic } from '../sim/database/statements/print-select.ts';
import type { SelectValues, Statement } from '../sim/database/statements/statement.ts';
import type { SystemVariable } from '../sim/database/statements/system.ts';
import {
  childIn,
  childrenIn,
  type Node,
  onlyFields,
  refuseSql,
  textIn,
  unsupported,
} from './ast.ts';
import { parseValueExpr } from './read-given.ts';
import { readLimit } from './read-order.ts';
import { constantOf, readTerm } from './read-term.ts';
import { functionOf, isLiteral, nodeTitle, readName, readValue } from './read-value.ts';

type ValueColumn = SelectValues['columns'][number];
interface Column {
  readonly value: ValueColumn['value'] | SystemVariable;
  readonly as: string;
}

const LONGEST_TITLE = 64;

const isValueColumn = (column: Column): column is ValueColumn =>
  typeof column.value !== 'object' || column.value?.is !== 'variable';

/** SELECT without a table: values, arithmetic, and what a session can ask of itself and its server. */
export function readValues(node: Node): Statement {
  onlyFields(node, ['type', 'columns', 'from', 'into', 'limit']);
  const { limit, offset } = readLimit(node);
  if (limit === 0 || offset) return unsupported('This LIMIT without a table', 'leave it out');
  const columns = childrenIn(node, 'columns').map((part): Column => {
    onlyFields(part, ['expr', 'type', 'as']);
    const { value, as } = readColumn(childIn(part, 'expr'));
    const title = as === '' ? "''" : as.slice(0, LONGEST_TITLE);
    return { value, as: part['as'] ? readName(part['as'], 'column') : title };
  });
  return columns.every(isValueColumn)
    ? { kind: 'values', columns }
    : { kind: 'system', does: 'select-variables', columns };
}

/** A value, and what stands above it when it has no alias: how it is written. */
function readColumn(node: Node): Column {
  if (node['type'] === 'column_ref') return refuseSql('A column needs a table: add a FROM clause.');
  if (node['type'] === 'var' && node['prefix'] === '@@') return readVariable(node);
  if (node['type'] === 'binary_expr' || node['type'] === 'unary_expr') {
    const term = readTerm(node, readValue);
    return { value: constantOf(term, 'shown'), as: printArithmetic(term).replaceAll("'", '') };
  }
  if (isLiteral(node)) return readLiteral(node);
  const called = functionOf(node);
  if (called === null) return unsupported(nodeTitle(node), 'use a literal value');
  return { value: readFunction(node, called), as: `${called}()` };
}

function readLiteral(node: Node): Column {
  const value = parseValueExpr(node);
  const truth = value ? 'TRUE' : 'FALSE';
  return { value, as: node['type'] === 'bool' ? truth : String(value ?? 'NULL') };
}

function readVariable(node: Node): Column {
  const parts = [textIn(node, 'name'), ...(Array.isArray(node['members']) ? node['members'] : [])];
  const name = readName(parts.at(-1), 'variable').toLowerCase();
  const global = parts.length > 1 && /^global$/i.test(String(parts[0]));
  return {
    value: { is: 'variable', name, ...(global ? { global } : {}) },
    as: `@@${parts.join('.')}`,
  };
}

function readFunction(node: Node, called: string): Column['value'] {
  if (called === 'DATABASE' || called === 'SCHEMA') return { is: 'database' };
  if (called === 'VERSION') return { is: 'variable', name: 'version' };
  if (called === 'AURORA_VERSION')
    return unsupported(`${called}()`, 'Redoscope models the Aurora papers, not a specific release');
  if (called === 'SLEEP') return unsupported('SLEEP()', 'play the run to let time pass');
  return /USER$/.test(called)
    ? unsupported(`${called}()`, 'users are not simulated')
    : parseValueExpr(node);
}
