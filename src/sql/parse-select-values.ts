import { rejectSql, rejectUnsupported } from '../sim/database/refusal.ts';
import { printArithmetic } from '../sim/database/statements/print-select.ts';
import type { SelectValues, Statement } from '../sim/database/statements/statement.ts';
import type { SystemVariable } from '../sim/database/statements/system-query.ts';
import { type AstNode, calledFunctionName, childNodes, requireChild, stringField } from './ast.ts';
import { evaluateConstant, isArithmetic, parseArithmetic } from './parse-arithmetic.ts';
import { parseLimit } from './parse-order-limit.ts';
import {
  columnNameOf,
  describeNode,
  isLiteral,
  parseIdentifier,
  parseLiteral,
  parseName,
  parseValueExpr,
} from './parse-primitives.ts';

type ValueColumn = SelectValues['columns'][number];
interface ResultColumn {
  readonly value: ValueColumn['value'] | SystemVariable;
  readonly as: string;
}

const MAX_HEADER_LENGTH = 64;
const TABLE_CLAUSES = { where: 'WHERE', orderby: 'ORDER BY', distinct: 'DISTINCT' };

const isValueColumn = (column: ResultColumn): column is ValueColumn =>
  typeof column.value !== 'object' || column.value?.is !== 'variable';

/**
 * Parses a SELECT without a table, which can return literals, arithmetic, function results and
 * system variables.
 */
export function parseSelectWithoutTable(node: AstNode): Statement {
  if (childNodes(node, 'from').some((source) => source['type'] !== 'dual'))
    return rejectSql('DUAL cannot be combined with a table.');
  for (const [field, clause] of Object.entries(TABLE_CLAUSES))
    if (node[field]) return rejectUnsupported(`${clause} without a table`, 'leave it out');
  const { limit, offset } = parseLimit(node);
  if (limit === 0 || offset) return rejectUnsupported('This LIMIT without a table', 'leave it out');
  const columns = childNodes(node, 'columns').map((part): ResultColumn => {
    const { value, as } = parseResultColumn(requireChild(part, 'expr'));
    const header = as === '' ? "''" : as.slice(0, MAX_HEADER_LENGTH);
    return { value, as: part['as'] ? parseName(part['as'], 'column') : header };
  });
  return columns.every(isValueColumn)
    ? { kind: 'values', columns }
    : { kind: 'system', does: 'select-variables', columns };
}

/**
 * Parses a selected expression and derives its default column header from the expression's text.
 */
function parseResultColumn(node: AstNode): ResultColumn {
  if (node['type'] === 'column_ref')
    return rejectSql(`A column needs a table: add a FROM clause for ${columnNameOf(node)}.`);
  if (node['type'] === 'var' && node['prefix'] === '@@') return parseSystemVariable(node);
  if (isArithmetic(node)) {
    const term = parseArithmetic(node, parseLiteral);
    return {
      value: evaluateConstant(term, 'shown'),
      as: printArithmetic(term).replaceAll("'", ''),
    };
  }
  if (isLiteral(node)) return parseLiteralColumn(node);
  const functionName = calledFunctionName(node);
  if (functionName === null) return rejectUnsupported(describeNode(node), 'use a literal value');
  return { value: parseFunctionCall(node, functionName), as: `${functionName}()` };
}

function parseLiteralColumn(node: AstNode): ResultColumn {
  const value = parseValueExpr(node);
  const booleanText = value ? 'TRUE' : 'FALSE';
  return { value, as: node['type'] === 'bool' ? booleanText : String(value ?? 'NULL') };
}

export function parseSystemVariable(
  node: AstNode,
): ResultColumn & { readonly value: SystemVariable } {
  const parts = [
    stringField(node, 'name'),
    ...(Array.isArray(node['members']) ? node['members'] : []),
  ];
  if (parts.length > 1 && !/^(?:global|session|local)\.[^.]+$/i.test(parts.join('.')))
    return rejectSql(`@@${parts.join('.')} has an unknown scope: use SESSION or GLOBAL.`);
  const name = parseIdentifier(parts.at(-1), 'variable').toLowerCase();
  const global = parts.length > 1 && /^global$/i.test(String(parts[0]));
  return {
    value: { is: 'variable', name, ...(global ? { global } : {}) },
    as: `@@${parts.join('.')}`,
  };
}

function parseFunctionCall(node: AstNode, functionName: string): ResultColumn['value'] {
  if (functionName === 'DATABASE' || functionName === 'SCHEMA') return { is: 'database' };
  if (functionName === 'VERSION') return { is: 'variable', name: 'version' };
  if (functionName === 'AURORA_VERSION')
    return rejectUnsupported(
      `${functionName}()`,
      'Redoscope models the Aurora papers, not a specific release',
    );
  if (functionName === 'SLEEP')
    return rejectUnsupported('SLEEP()', 'play the run to let time pass');
  return /USER$/.test(functionName)
    ? rejectUnsupported(`${functionName}()`, 'users are not simulated')
    : parseValueExpr(node);
}
