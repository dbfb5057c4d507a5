import type { Value } from '../ids.ts';
import type { TableName } from './table.ts';

export type Comparison = '=' | '!=' | '<' | '<=' | '>' | '>=';

/** One condition of a WHERE; all of them must hold. Those on the primary key narrow the scan. */
export type Condition =
  | { readonly column: string; readonly is: Comparison; readonly value: number | string }
  | { readonly column: string; readonly is: 'null' | 'not-null' }
  /** `%` stands for any text, `_` for one character, and what follows a backslash for itself. */
  | { readonly column: string; readonly is: 'like' | 'not-like'; readonly value: string }
  | AnyOf;

/** All conditions of at least one alternative hold. Without alternatives nothing does. */
export interface AnyOf {
  readonly is: 'any';
  readonly of: readonly (readonly Condition[])[];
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
export type Output =
  | string
  | { readonly column: string; readonly as: string }
  | { readonly all: true }
  | Aggregate
  | { readonly value: Value; readonly as?: string };

export interface Order {
  readonly by: string;
  readonly descending: boolean;
}

/** Which rows an UPDATE or DELETE changes. */
export interface RowSelection {
  readonly table: TableName;
  readonly where: readonly Condition[];
  readonly order?: readonly Order[];
  readonly limit?: number;
}

export interface Select {
  readonly kind: 'select';
  readonly table: TableName;
  readonly columns: 'all' | 'count' | readonly Output[];
  readonly where: readonly Condition[];
  readonly limit: number | null;
  readonly offset?: number;
  readonly order?: readonly Order[];
  readonly distinct?: true;
  /** FOR UPDATE, or LOCK IN SHARE MODE: it reads the newest versions, and keeps others from changing them. */
  readonly lock?: 'update' | 'share';
}
