/** Says what in an outage's length comes from the simulator's choices, and not from Aurora. */

import { targetRestarts } from '../../../sim/aurora/settings/promotion.ts';
import { endOfInstant, seconds } from '../../../sim/engine/time.ts';
import { findCondition } from '../../../status/cluster/condition.ts';
import { REAL_LAUNCH, REPAIR_START } from '../../../text/caveat-wordings.ts';
import {
  DNS_DELAY_TEXT,
  OMITTED_DNS,
  OMITTED_FAILOVER_STEPS,
  OMITTED_FAILOVER_TEXT,
  PUBLISHED_FAILOVER_TEXT,
} from '../../../text/failover-time.ts';
import { formatSpan } from '../../../text/time.ts';
import { lengthOf } from '../../events/period.ts';
import type { EntryClause } from '../account.ts';
import type { ClusterState } from '../cluster/cluster-state.ts';
import { causeKey, type OutagePart } from '../cluster/outage-parts.ts';
import { REPAIR_WAIT } from '../stated-caveats.ts';
import { asCaveat, type Facts, isBefore } from './facts.ts';

const DNS_CAVEAT = asCaveat(DNS_DELAY_TEXT.slice(0, -1));
const NO_RESTART_CAVEAT = asCaveat(OMITTED_FAILOVER_TEXT.slice(0, -1));
const REAL_FAILOVER = asCaveat(PUBLISHED_FAILOVER_TEXT.slice(0, -1));

/** Says what a failover's time leaves out. That of a deployment leaves out nothing. */
export const failoverCaveat = ({ config }: Facts): EntryClause | null =>
  config.deployment ? null : targetRestarts(config) ? DNS_CAVEAT : NO_RESTART_CAVEAT;

/** Before engine 13, the target did not restart, so a failover was far shorter than a real one. */
export const realFailover = ({ config }: Facts): EntryClause | null =>
  targetRestarts(config) ? null : REAL_FAILOVER;

export const LAUNCH_CAVEAT = asCaveat(`a replica’s quick start is our setting; ${REAL_LAUNCH}`);

/** A failure between two checks is detected only by the one after them. */
export const detectionCaveat = ({ config }: Facts): EntryClause =>
  asCaveat(
    `a ${REPAIR_START} after ${formatSpan(config.detection.segmentUs)} or more, which is our setting, not AWS’s`,
  );

/** A segment is repaired in this time (SIGMOD'17 §2.2), so a shorter outage would happen anyway. */
const REPAIR_US = seconds(10);

/** Returns the instance that became the writer in this part of an outage, if another one did. */
export function findNewWriter(part: OutagePart, { history }: Facts): string | undefined {
  const last = part.states.at(-1);
  if (!last || causeKey(part.cause) !== 'writer') return undefined;
  const writer = history.findState(last.at, (state) => state !== last)?.writer;
  return writer === history.stateBefore(part.onset).writer ? undefined : writer;
}

function canRepair(state: ClusterState, group: number): boolean {
  const lost = findCondition(state, 'no-quorum');
  return (
    lost?.cause === 'nodes' &&
    !!state.groups[group]?.hasReadQuorum &&
    !findCondition(state, 'control-plane-down')
  );
}

/** True if a repair that could have ended the part waited for failure detection. */
function awaitsDetection(part: OutagePart, { history, config }: Facts): boolean {
  const { cause, fromUs, toUs, isOpen, states } = part;
  if (typeof cause === 'string' || cause.kind !== 'no-quorum' || !config.detection.on) return false;
  const { id, rule, missing } = cause.count;
  const begun = history.milestones.find(
    ({ kind, subject, at }) =>
      kind === 'repair-begun' &&
      missing.includes(subject) &&
      at.timeUs > fromUs &&
      at.timeUs <= toUs,
  );
  if (rule === 'changing' || !(begun || (isOpen && lengthOf(part) > REPAIR_US))) return false;
  const end = begun?.at ?? endOfInstant(toUs);
  const isRequested =
    begun && !isBefore(history.next('detected', begun.subject, part.onset)?.at ?? end, end);
  const isPossible = states.every((state) => !isBefore(state.at, end) || canRepair(state, id));
  // Detection takes up to two checks, so a wait that outlasts a third has another reason.
  return isPossible && !isRequested && end.timeUs - fromUs < 3 * config.detection.segmentUs;
}

/** Returns the sentences that must follow the total length of these parts. */
export const listCaveats = (parts: readonly OutagePart[], facts: Facts): readonly EntryClause[] => [
  ...(parts.some((part) => awaitsDetection(part, facts)) ? [detectionCaveat(facts)] : []),
  ...(parts.some((part) => findNewWriter(part, facts)) ? [failoverCaveat(facts) ?? []].flat() : []),
];

const PHRASES = new Map([
  [DNS_CAVEAT, `not counting ${OMITTED_DNS}`],
  [NO_RESTART_CAVEAT, `not counting ${OMITTED_FAILOVER_STEPS}`],
]);

/** Returns the same as a phrase, for a figure that has no line below it. */
export const describeCaveat = (parts: readonly OutagePart[], facts: Facts): string =>
  listCaveats(parts, facts)
    .map((each) => PHRASES.get(each) ?? `including our ${REPAIR_WAIT}`)
    .join(', ');
