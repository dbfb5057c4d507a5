import type { PositionedRun } from '../../scenario/preset-run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { isInstanceId, isReplicaId } from '../../sim/aurora/volume/topology.ts';
import type { StoryCondition } from '../conditions/condition.ts';
import type { TimedActs } from '../setup/openings.ts';

/** What an act is done to. A tear in the network is done to everybody at its edges. */
type TargetKind = 'node' | 'instance' | 'replica';

/** Some of the acts that there are: of these kinds, and, where it says so, done to something of this kind. */
export interface ActFilter {
  readonly ops: readonly Act['op'][];
  readonly targetKind?: TargetKind;
}

/** What may not be. Each has a sentence for whoever breaks it. */
export type PuzzleRule = { readonly id: string; readonly message: string } & (
  | { readonly never: StoryCondition }
  /** Other acts than these are not allowed; reading and writing rows always are. */
  | { readonly only: readonly ActFilter[] }
  | { readonly atMost: number; readonly of: readonly ActFilter[] }
);

/** Something to bring about by one's own means, which the run alone can tell to be done. */
export interface Puzzle {
  /** Part of links: never changed. */
  readonly id: string;
  readonly title: string;
  /** What is to be brought about, in words. */
  readonly goal: string;
  readonly opening: PositionedRun;
  readonly solvedWhen: StoryCondition;
  readonly rules: readonly PuzzleRule[];
  /** Each says more than the one before. */
  readonly hints: readonly [string, string, string];
  /** One way to do it: acts and when, in milliseconds. */
  readonly solution: TimedActs;
  /** Ways that look right; with the rule that each breaks, or null where it leads nowhere. */
  readonly nearMisses: readonly { readonly acts: TimedActs; readonly violates: string | null }[];
}

/** Whether an act is one of these. */
export function matchesActFilter(act: Act, { ops, targetKind }: ActFilter): boolean {
  if (!ops.includes(act.op)) return false;
  // A zone is everybody's.
  return (
    targetKind === undefined ||
    'az' in act ||
    targetsOf(act).some((target) => isTargetOfKind(target, targetKind))
  );
}

/** What everybody may do at any time: it breaks nothing. */
export const isClientAct = ({ op }: Act): boolean =>
  op === 'sql' || op === 'write' || op === 'read';

function targetsOf(act: Act): readonly string[] {
  if ('from' in act) return [...act.from, ...act.to];
  return 'target' in act && act.target !== null ? [act.target] : [];
}

function isTargetOfKind(target: string, kind: TargetKind): boolean {
  if (kind === 'node') return NODE_ID_PATTERN.test(target);
  return kind === 'replica' ? isReplicaId(target) : isInstanceId(target);
}

const NODE_ID_PATTERN = /^[ABC]\d+$/;
