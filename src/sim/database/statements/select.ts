import type { TableName, Value } from '../ids.ts';

export type ArithmeticOperator = '+' | '-' | '*' | '/' | '%' | 'DIV';

/**
 * An arithmetic expression over constants, columns of the row (`of`) and VALUES(col) references
 * (`inserted`).
 */
export type ArithmeticExpr =
  | Value
  | { readonly of: string }
  | { readonly inserted: string }
  | {
      readonly op: ArithmeticOperator;
      readonly left: ArithmeticExpr;
      readonly right: ArithmeticExpr;
    };

export type ComparisonOperator = '=' | '!=' | '<' | '<=' | '>' | '>=';

/**
 * One condition of a WHERE clause. Conditions in a list are combined with AND, and those on the
 * primary key narrow the scan.
 */
export type WhereCondition =
  | ColumnComparison
  | { readonly column: string; readonly is: 'null' | 'not-null' }
  /**
   * In the pattern, `%` matches any string, `_` matches one character, and a backslash escapes the
   * next character.
   */
  | { readonly column: string; readonly is: 'like' | 'not-like'; readonly value: string }
  | ExpressionComparison
  | OrCondition;

export interface ColumnComparison {
  readonly column: string;
  readonly is: ComparisonOperator;
  readonly value: number | string;
  /** Set if `value` is a decimal number, which is kept as a string, and not quoted text. */
  readonly isNumber?: true;
}

/**
 * A comparison of two expressions over a row's columns, such as `v % 3 = 0` or `v > id`. It never
 * narrows the scan. `<=>` is equality that treats two NULLs as equal, and `not <=>` is its negation.
 */
export interface ExpressionComparison {
  readonly is: 'compare';
  readonly left: ArithmeticExpr;
  readonly op: ComparisonOperator | '<=>' | 'not <=>';
  readonly right: ArithmeticExpr;
}

/**
 * An OR of alternatives, each a list of conditions combined with AND. It is false if there are no
 * alternatives.
 */
export interface OrCondition {
  readonly is: 'any';
  readonly of: readonly (readonly WhereCondition[])[];
}

export type AggregateName = 'count' | 'min' | 'max' | 'sum' | 'avg';

/** An aggregate function over all selected rows. NULL values are ignored. */
export interface Aggregate {
  readonly of: AggregateName;
  /** The column to aggregate, or null for COUNT(*). */
  readonly column: string | null;
  readonly distinct?: true;
  readonly as?: string;
}

/** One item of a select list: a column with an optional alias, `*`, an aggregate or a constant. */
export type SelectItem =
  | string
  | { readonly column: string; readonly as: string }
  | { readonly all: true }
  | Aggregate
  | { readonly value: Value; readonly as?: string };

export interface OrderByItem {
  readonly by: string;
  readonly descending: boolean;
}

/** The clauses that select the rows of an UPDATE or DELETE. */
export interface RowSelection {
  readonly table: TableName;
  readonly where: readonly WhereCondition[];
  readonly order?: readonly OrderByItem[];
  readonly limit?: number;
}

export interface Select {
  readonly kind: 'select';
  readonly table: TableName;
  readonly columns: 'all' | 'count' | readonly SelectItem[];
  readonly where: readonly WhereCondition[];
  readonly limit: number | null;
  readonly offset?: number;
  readonly order?: readonly OrderByItem[];
  readonly distinct?: true;
  /**
   * FOR UPDATE or LOCK IN SHARE MODE. A locking read returns the newest row versions and blocks
   * other transactions from changing them.
   */
  readonly lock?: 'update' | 'share';
}
