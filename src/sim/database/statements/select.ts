import type { Value } from '../ids.ts';
import type { TableName } from './table.ts';

export type ComparisonOperator = '=' | '!=' | '<' | '<=' | '>' | '>=';

/** One condition of a WHERE; all of them must hold. Those on the primary key narrow the scan. */
export type WhereCondition =
  | { readonly column: string; readonly is: ComparisonOperator; readonly value: number | string }
  | { readonly column: string; readonly is: 'null' | 'not-null' }
  /** `%` stands for any text, `_` for one character, and what follows a backslash for itself. */
  | { readonly column: string; readonly is: 'like' | 'not-like'; readonly value: string }
  | OrCondition;

/** All conditions of at least one alternative hold. Without alternatives nothing does. */
export interface OrCondition {
  readonly is: 'any';
  readonly of: readonly (readonly WhereCondition[])[];
}

export type AggregateName = 'count' | 'min' | 'max' | 'sum' | 'avg';

/** One number for all rows. Values that are NULL do not count. */
export interface Aggregate {
  readonly of: AggregateName;
  /** null: the rows themselves are counted. */
  readonly column: string | null;
  readonly distinct?: true;
  readonly as?: string;
}

/** What a SELECT answers in one place: a column, all of them, something made of them, or a value. */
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

/** Which rows an UPDATE or DELETE changes. */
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
  /** FOR UPDATE, or LOCK IN SHARE MODE: it reads the newest versions, and keeps others from changing them. */
  readonly lock?: 'update' | 'share';
}
