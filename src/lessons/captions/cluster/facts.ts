/** What a caption tells its reader, as data. Code asks for these facts, and never matches a caption's ID. */
import type { ConditionKind } from '../../../status/cluster/condition.ts';

/** How much the state has to report: nothing, a fault that writes survive, or anything worse. */
type Gravity = 'quiet' | 'survived' | 'trouble';

type StorageFact =
  /** The groups can lose another copy, or they cannot. */
  | 'spare-copy'
  | 'no-spare-copy'
  | 'unsafe-quorum'
  | 'partition'
  /** It speaks for all nodes, so none needs naming. */
  | 'all-nodes'
  | 'node-back'
  /** Restarted nodes are on their way back, or have arrived. */
  | 'nodes-rejoin'
  | 'writes-resume';

type AnswerFact =
  | 'answer'
  | `answer about ${string}`
  /** The answer names the act as the cause of the state's condition. */
  | 'cause'
  | 'sql-reply'
  | 'open-transaction'
  | 'growing';

export type Fact =
  | ConditionKind
  | Gravity
  | StorageFact
  | AnswerFact
  /** It greets a visitor, so it is no news. */
  | 'welcome'
  | 'reconstruction'
  /** It says that this replica shares the writer's storage. */
  | `shared with ${string}`
  | 'healing'
  | 'writer-outage'
  | 'reopened'
  /** It says whether writes continue. */
  | 'write-outlook'
  /** It names this machine, zone or service. */
  | `names ${string}`
  | 'background-work'
  | 'new-replica'
  /** It follows one of a new replica's first reads. */
  | 'first-reads'
  | 'repair'
  | 'repair-progress'
  | 'picked-group';

export interface HasFacts {
  readonly facts?: readonly Fact[] | undefined;
}

export const states = ({ facts }: HasFacts, ...any: readonly Fact[]): boolean =>
  any.some((fact) => facts?.includes(fact));

export const withFacts = <Words extends object>(
  caption: Words & HasFacts,
  ...more: readonly (Fact | false | null | undefined)[]
): Words & HasFacts => ({
  ...caption,
  facts: [...(caption.facts ?? []), ...more.flatMap((fact) => fact || [])],
});
