import { MAX_COLUMNS } from '../scenario/statements/value-schema.ts';
import type { AggregateName, Select, SelectItem } from '../sim/database/statements/select.ts';
import type { Statement } from '../sim/database/statements/statement.ts';
import { isSameName, type TableName } from '../sim/database/statements/table.ts';
import { formatList } from '../text/format.ts';
import {
  childIn,
  childrenIn,
  isNode,
  type Node,
  onlyFields,
  refuseSql,
  textIn,
  unsupported,
} from './ast.ts';
import { columnOf, readLimit, readOrder } from './read-order.ts';
import {
  functionOf,
  isColumn,
  isLiteral,
  nodeTitle,
  readColumn,
  readName,
  readSource,
  readValue,
} from './read-value.ts';
import { readValues } from './read-values.ts';
import { readWhere } from './read-where.ts';

export function readSelect(node: Node): Statement {
  const [source] = childrenIn(node, 'from');
  if (source === undefined || source['type'] === 'dual') return readValues(node);
  const name = `${textIn(source, 'db')}.${textIn(source, 'table')}`;
  if (!SYSTEM.test(name)) return readOfTable(node);
  if (/^information_schema\.replica_host_status$/i.test(name))
    return { kind: 'system', does: 'select-replicas', select: readOfTable(node) };
  return unsupported(
    name,
    'use SHOW TABLES, DESCRIBE, SHOW VARIABLES, or information_schema.replica_host_status',
  );
}

const SYSTEM = /^(?:(?:information|performance)_schema\.|mysql\.ro_replica_status$)/i;

function readOfTable(node: Node): Select {
  const understood = [
    'type',
    'columns',
    'from',
    'where',
    'limit',
    'orderby',
    'distinct',
    'into',
    'locking_read',
  ];
  onlyFields(node, understood);
  if (isNode(node['into']) && node['into']['keyword']) {
    return unsupported('INTO', 'results are shown in the console');
  }
  const { table, scope } = readSource(node, 'from');
  const columns = childrenIn(node, 'columns').map((part) => readOutput(part, scope));
  if (columns.length > MAX_COLUMNS)
    return refuseSql(`Too many columns: the limit is ${MAX_COLUMNS}.`);
  const order = childrenIn(node, 'orderby').map((part) => readOrder(part, columns, scope));
  const distinct = Boolean(node['distinct']);
  if (distinct && !order.every(({ by }) => isAmong(columns, by))) {
    return refuseSql('With DISTINCT, every ORDER BY column must be in the SELECT list.');
  }
  const limit = readLimit(node);
  return {
    kind: 'select',
    table,
    columns: plainest(columns, limit.limit === 0),
    where: readWhere(node, scope),
    ...limit,
    ...(order.length > 0 ? { order } : {}),
    ...(distinct ? { distinct } : {}),
    ...readLock(node),
  };
}

/** FOR SHARE has been written as what it means before MySQL 8. */
function readLock(node: Node): Pick<Select, 'lock'> {
  const text = textIn(node, 'locking_read')?.toUpperCase() ?? '';
  if (text === '') return {};
  if (text === 'FOR UPDATE') return { lock: 'update' };
  if (text === 'LOCK IN SHARE MODE') return { lock: 'share' };
  return unsupported(
    text.replace(/^.* (NOWAIT|SKIP LOCKED)$/, '$1'),
    'leave it out to wait for the lock',
  );
}

/** `*` and `COUNT(*)` alone, which are most of what is asked, have a word each. That for counting knows no LIMIT 0. */
function plainest(columns: readonly SelectItem[], isEmpty: boolean): Select['columns'] {
  const [only, another] = columns;
  if (typeof only !== 'object' || another !== undefined) return columns;
  if ('all' in only) return 'all';
  const isCount = 'of' in only && only.column === null && only.as === undefined;
  return isCount && !isEmpty ? 'count' : columns;
}

/** One part of what is selected: a column, `*`, an aggregate or a value, with its alias. */
function readOutput(part: Node, scope: TableName): SelectItem {
  onlyFields(part, ['expr', 'type', 'as']);
  const expression = childIn(part, 'expr');
  const as = part['as'] ? { as: readName(part['as'], 'column') } : {};
  if (expression['type'] === 'aggr_func') return { ...readAggregate(expression, scope), ...as };
  if (isLiteral(expression) && !isColumn(expression))
    return { value: readValue(expression), ...as };
  if (!isColumn(expression)) {
    return unsupported(
      `${nodeTitle(expression)} in SELECT`,
      'select columns, or use COUNT, MIN, MAX, SUM, or AVG',
    );
  }
  const column = readColumn(expression, scope);
  if (column === '*') return { all: true };
  return part['as'] ? { column, as: readName(part['as'], 'column') } : column;
}

const AGGREGATES: readonly string[] = ['COUNT', 'MIN', 'MAX', 'SUM', 'AVG'];

function readAggregate(node: Node, scope: TableName): Exclude<SelectItem, string> {
  onlyFields(node, ['type', 'name', 'args']);
  const name = functionOf(node) ?? '';
  if (!AGGREGATES.includes(name))
    return unsupported(`${name}()`, `use ${formatList(AGGREGATES, 'disjunction')}`);
  const of = name.toLowerCase() as AggregateName;
  const args = childIn(node, 'args');
  onlyFields(args, ['expr', 'distinct']);
  const over = childIn(args, 'expr');
  // COUNT(1) counts rows as well: a value is there in each.
  const countsRows = of === 'count' && (over['type'] === 'star' || over['type'] === 'number');
  const column = countsRows ? null : readColumn(over, scope);
  return args['distinct'] && !countsRows ? { of, column, distinct: true } : { of, column };
}

const isAmong = (columns: readonly SelectItem[], name: string): boolean =>
  columns.some((output) =>
    typeof output === 'object' && 'all' in output ? true : isSameName(columnOf(output) ?? '', name),
  );
