import { describeCause, WRITE_EFFECTS } from '../../../analysis/wording/causes.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { Condition, Diagnosis } from '../../../status/cluster/condition.ts';
import type { Caption } from '../../../text/caption.ts';
import { capitalize } from '../../../text/format.ts';
import type { PartId } from '../../../text/subject.ts';
import type { HasFacts } from './facts.ts';

export interface Diagnosed {
  readonly view: ClusterView;
  readonly diagnosis: Diagnosis;
}

export interface ConditionCaption extends Caption, HasFacts {
  /** The headline without its effect, for a caption that only mentions the condition. */
  readonly cause?: string | undefined;
}

export const sentence = (clause: string): string => `${capitalize(clause)}.`;

export const causeSentence = (condition: Condition): string => sentence(describeCause(condition));

export const causeAndEffect = (cause: string, effect: string) => ({
  cause: sentence(cause),
  headline: sentence(`${cause}: ${effect}`),
});

export const headlineOf = (condition: Condition, effect = WRITE_EFFECTS[condition.writes]) =>
  causeAndEffect(describeCause(condition), effect);

/** Joins the sentences that are present. */
export const joinSentences = (...all: readonly (string | false | null | undefined)[]): string =>
  all.filter(Boolean).join(' ');

export const pointAt = (label: string, ...parts: readonly PartId[]) => ({ label, parts });

/** A write on its way to a quorum. */
export const WRITE_TRAFFIC = ['count', 'messages:redo', 'messages:ack'] as const;
