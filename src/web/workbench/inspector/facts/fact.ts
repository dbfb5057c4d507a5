import type { TermKey } from '../../../../lessons/glossary/glossary.ts';
import type { ComponentStatus } from '../../../../status/components/component-status.ts';

/** A labeled value in the inspector. */
export interface InspectorFact {
  readonly label: string;
  /** The glossary entry that explains the label. */
  readonly term?: TermKey;
  readonly value: string;
}

/** A fact, or a falsy value where the fact does not apply. */
export type OptionalFact = InspectorFact | false | null | undefined;

/** A small table in the inspector, such as the segments that store a redo record. */
export interface FactTable {
  readonly caption: string;
  readonly columns: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

/** The inspector's content for one entity at one point in time. */
export interface EntityDetails {
  /** The entity's type, for display. Absent if the name already includes it, as in "Page 24". */
  readonly kind?: string | undefined;
  readonly name: string;
  /** The location shown next to the name, such as an AZ. */
  readonly location?: string;
  /** The entity's health, if it has a status. */
  readonly status?: ComponentStatus;
  /** One or two sentences of explanation, if the facts are not enough. */
  readonly description?: string;
  /** The few facts that are always visible. The Details tab adds `facts` and `tables`. */
  readonly keyFacts?: readonly InspectorFact[];
  readonly facts?: readonly OptionalFact[];
  readonly tables?: readonly (FactTable | false | null)[];
}
