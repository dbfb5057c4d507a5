/** Plans one press of “Grow the volume”, and reads what came of it from the run's events. */
import {
  GROUPS_PER_PRESS,
  isCountedGrowth,
  trailingGrowth,
} from '../../../scenario/acts/spaced-growth.ts';
import { interventionsUpTo, MAX_INTERVENTIONS, type Run } from '../../../scenario/run.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { GROW_SPACING_US } from '../../../sim/aurora/control/control-growth.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import {
  comparePositions,
  endOfInstant,
  type Micros,
  millis,
  type Position,
} from '../../../sim/engine/time.ts';
import { isControlPlaneUp, isGrowing } from '../../../status/components/services.ts';

/** A healthy cluster answers a write in 1 to 3 ms. */
const MAX_USUAL_WAIT_US = millis(5);

interface GrowthWrite {
  readonly sentUs: Micros;
  /** The time of the reply, or the present while there is none. */
  readonly untilUs: Micros;
  readonly isCommitted: boolean;
  /** True if it has failed, taken unusually long, or been under way when the volume was full. */
  readonly hasWaited: boolean;
}

export interface Growth {
  readonly fromUs: Micros;
  readonly endUs: Micros;
  /** The present, or `endUs` once that has passed. */
  readonly untilUs: Micros;
  readonly firstGroup: GroupId;
  readonly requestedCount: number;
  /** The time at which each new group was ready. */
  readonly addedUs: readonly Micros[];
  readonly writes: readonly GrowthWrite[];
}

/** Returns the act of one press, or null if the volume cannot start to grow now. */
export function growAct({ scenario, interventions }: Run, view: ClusterView) {
  const count = Math.min(GROUPS_PER_PRESS, scenario.config.maxGroups - view.control.groupCount);
  const canAct = isControlPlaneUp(view) && interventions.length < MAX_INTERVENTIONS;
  return count > 0 && canAct && !isGrowing(view) ? ({ op: 'grow', count } as const) : null;
}

interface GrowthSpan {
  readonly from: Position;
  readonly count: number;
  /** While the growth lasts, this is the earliest time at which it can end. */
  readonly endUs: Micros;
  /** True if the user has acted while it lasted. */
  readonly hasLaterAct: boolean;
}

/** A stored growth with an act for each group ends just before another act would be due. */
function spacedSpan(interventions: readonly Intervention[], now: Position): GrowthSpan | null {
  const acts = trailingGrowth(interventions);
  const [from, count] = [acts[0]?.at, acts.length];
  if (!from || comparePositions(now, from) < 0) return null;
  return { from, count, endUs: from.timeUs + count * GROW_SPACING_US - 1, hasLaterAct: false };
}

/**
 * Returns the span of the latest growth, unless the user has acted since its end. A growth that a fault
 * holds up has none, because its end is unknown.
 */
export function growthSpan(run: Run, now: Position, view: ClusterView): GrowthSpan | null {
  const past = interventionsUpTo(run, now);
  const [growth, last] = [past.findLast(({ act }) => act.op === 'grow'), past.at(-1)];
  if (!growth || !last || !isCountedGrowth(growth.act)) return spacedSpan(run.interventions, now);
  const [from, { count }, queue] = [growth.at, growth.act, view.control.growthQueue];
  const nextUs = Math.max(queue.nextUs, isGrowing(view) ? now.timeUs + 1 : 0);
  const usualUs = count * GROW_SPACING_US;
  const endUs = Math.max(from.timeUs + usualUs, nextUs + queue.groups * GROW_SPACING_US);
  const isHeldUp = endUs - from.timeUs > 2 * usualUs || !isControlPlaneUp(view);
  if (isHeldUp || last.at.timeUs >= endUs) return null;
  return { from, count, endUs, hasLaterAct: last !== growth };
}

function listWrites(events: readonly AuroraEvent[], nowUs: Micros): readonly GrowthWrite[] {
  const fullAtUs = events.flatMap(({ envelope: { message }, timeUs }) =>
    message.type === 'ASK_GEOMETRY' && message.full ? timeUs : [],
  );
  const replies = events.flatMap(({ envelope: { message }, timeUs }) =>
    message.type === 'REPLY' ? { ...message, timeUs } : [],
  );
  return events.flatMap(({ envelope: { message, sentUs } }): GrowthWrite | [] => {
    if (message.type !== 'QUERY' || message.statement.kind === 'select') return [];
    const reply = replies.find((each) => each.session === message.session && each.timeUs > sentUs);
    const untilUs = reply?.timeUs ?? nowUs;
    const hasWaited =
      !!(reply?.problem ?? reply?.refused) ||
      untilUs - sentUs > MAX_USUAL_WAIT_US ||
      fullAtUs.some((us) => sentUs <= us && us <= untilUs);
    return { sentUs, untilUs, isCommitted: !!reply?.commit, hasWaited };
  });
}

/** Returns null if there is no span, or if its events are not at hand. */
export function readGrowth(
  span: GrowthSpan | null,
  now: Position,
  eventsBetween: (from: Position, to: Position) => readonly AuroraEvent[],
): Growth | null {
  if (!span) return null;
  const { from, count, endUs } = span;
  const to = now.timeUs <= endUs ? now : endOfInstant(endUs);
  const events = eventsBetween(from, to);
  const [firstGroup] = events.flatMap(({ notes }) =>
    notes.flatMap((note) => (note.type === 'growth-asked' ? note.group : [])),
  );
  if (firstGroup === undefined) return null;
  return {
    fromUs: from.timeUs,
    endUs,
    untilUs: to.timeUs,
    firstGroup,
    requestedCount: count,
    addedUs: events.flatMap(({ notes, timeUs }) =>
      notes.some(({ type }) => type === 'group-founded') ? timeUs : [],
    ),
    writes: listWrites(events, to.timeUs),
  };
}

export const hasNoWriteWaited = ({ writes }: Growth): boolean =>
  writes.some(({ isCommitted }) => isCommitted) && !writes.some(({ hasWaited }) => hasWaited);
