import type { FloatType } from '../floats.ts';
import type { ColumnType, IntegerKind } from './column-type.ts';
import { printLiteral } from './print-tokens.ts';

export function printColumnType(type: ColumnType): string {
  switch (type.kind) {
    case 'varchar':
    case 'char':
      if (type.members) return `ENUM(${type.members.map(printLiteral)})`;
      return `${type.kind.toUpperCase()}(${type.length})`;
    case 'boolean':
      return 'TINYINT(1)';
    case 'decimal':
      return `DECIMAL(${type.digits},${type.scale})`;
    case 'datetime':
    case 'timestamp':
      return `${type.kind.toUpperCase()}${type.fraction ? `(${type.fraction})` : ''}`;
    case 'text':
      return type.isTiny ? 'TINYTEXT' : 'TEXT';
    case 'date':
      return 'DATE';
    case 'double':
      return printFloatType(type);
    default:
      return printIntegerType(type);
  }
}

const printFloatType = ({ single, digits, scale }: FloatType) =>
  `${single ? 'FLOAT' : 'DOUBLE'}${scale === undefined ? '' : `(${digits},${scale})`}`;

const printIntegerType = ({
  kind,
  unsigned,
  zerofill,
}: Extract<ColumnType, { kind: IntegerKind }>) =>
  kind.toUpperCase() + (zerofill ? `(${zerofill}) UNSIGNED ZEROFILL` : unsigned ? ' UNSIGNED' : '');
