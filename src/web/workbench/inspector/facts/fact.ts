import type { TermKey } from '../../../../lessons/glossary/glossary.ts';
import type { ComponentStatus } from '../../../../status/components/component-status.ts';

/** A labeled value in the inspector. */
export interface InspectorFact {
  readonly label: string;
  /** The glossary entry that explains the label. */
  readonly term?: TermKey;
  readonly value: string;
}

/** A small table in the inspector, such as the segments that store a redo record. */
export interface FactTable {
  readonly caption: string;
  readonly columns: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

/** The inspector's content for one entity at one point in time. */
export interface EntityDetails {
  /** The entity's type, for display. Null if the name already includes it, as in "Page 24". */
  readonly kind: string | null;
  readonly name: string;
  /** The location shown next to the name, such as an AZ. Empty if there is none. */
  readonly location: string;
  /** The entity's health, if it has a status. */
  readonly status?: ComponentStatus;
  /** One or two sentences of explanation. Empty if the facts are enough. */
  readonly description: string;
  /** The active statechart path, or null if the entity has no statechart. */
  readonly statePath: string | null;
  readonly facts: readonly InspectorFact[];
  readonly tables: readonly FactTable[];
}
