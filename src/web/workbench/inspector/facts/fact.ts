import type { TermKey } from '../../../../lessons/glossary/glossary.ts';
import type { ComponentStatus } from '../../../../status/components/component-status.ts';

/** One line of an inspector: what is measured, and its value. */
export interface InspectorFact {
  readonly label: string;
  /** The glossary entry that explains the label. */
  readonly term?: TermKey;
  readonly value: string;
}

/** A list of like things with a few columns, such as the copies of a record. */
export interface FactTable {
  readonly caption: string;
  readonly columns: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

/** What the inspector says of one thing at one moment. */
export interface EntityDetails {
  /** Null if the name already says what it is, as in "Page 24". */
  readonly kind: string | null;
  readonly name: string;
  /** Where it is, in small beside its name; empty for what is nowhere in particular. */
  readonly location: string;
  /** How it stands, for what has a condition. */
  readonly status?: ComponentStatus;
  /** A sentence or two that explain it; empty where what follows tells it all. */
  readonly description: string;
  /** Where its statechart stands; null for what has none. */
  readonly statePath: string | null;
  readonly facts: readonly InspectorFact[];
  readonly tables: readonly FactTable[];
}
