import type { EntityRef } from '../../../../app/store/app-store.ts';
import type { TermKey } from '../../../../lessons/glossary/glossary.ts';
import type { ClusterView } from '../../../../sim/aurora/view/view.ts';
import type { ComponentStatus } from '../../../../status/components/component-status.ts';
import { formatNumber } from '../../../../text/format.ts';
import { formatLsn } from '../../../kit/format.ts';

export interface InspectorFact {
  readonly label: string;
  /** The glossary entry that explains the label. */
  readonly term?: TermKey | undefined;
  readonly value: string;
}

export function fact(label: string, value: string, term?: TermKey): InspectorFact {
  return { label, value, term };
}

export const countFact = (label: string, count: number, term?: TermKey) =>
  fact(label, formatNumber(count), term);

export const lsnFact = (label: string, lsn: number, term?: TermKey) =>
  fact(label, formatLsn(lsn), term);

export interface SelectionProps {
  readonly view: ClusterView;
  readonly selection: EntityRef;
}

/** A fact, or a falsy value where the fact does not apply. */
export type OptionalFact = InspectorFact | false | null | undefined;

/** A small table in the inspector, such as the segments that store a redo record. */
export interface FactTable {
  readonly caption: string;
  readonly columns: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

export interface EntityDetails {
  /** The entity's type, for display. Absent if the name already includes it, as in "Page 24". */
  readonly kind?: string | undefined;
  readonly name: string;
  /** The location shown next to the name, such as an AZ. */
  readonly location?: string;
  readonly status?: ComponentStatus;
  /** One or two sentences of explanation, if the facts are not enough. */
  readonly description?: string;
  /** The few facts that are always visible. The Details tab adds `facts` and `tables`. */
  readonly keyFacts?: readonly InspectorFact[];
  readonly facts?: readonly OptionalFact[];
  readonly tables?: readonly (FactTable | false | null)[];
}
