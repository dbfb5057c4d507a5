/** Plans one press of “Grow the volume”, and reads what came of it from the run's events. */
import {
  GROUPS_PER_PRESS,
  GROW_SPACING_US,
  trailingGrowth,
} from '../../../scenario/acts/spaced-growth.ts';
import { MAX_INTERVENTIONS, type Run } from '../../../scenario/run.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Act, Intervention } from '../../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import { comparePositions, type Micros, millis, type Position } from '../../../sim/engine/time.ts';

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

/** Returns the acts of one press, or none once the run's volume is at its limit. */
export function growActs({ scenario, interventions }: Run, view: ClusterView): readonly Act[] {
  const length = Math.min(
    GROUPS_PER_PRESS,
    scenario.config.maxGroups - view.groups.length,
    MAX_INTERVENTIONS - interventions.length,
  );
  return Array.from({ length }, () => ({ op: 'grow' }));
}

export const spaceOut = (acts: readonly Act[], from: Position): readonly Intervention[] =>
  acts.map((act, k) => ({
    at: k === 0 ? from : { timeUs: from.timeUs + k * GROW_SPACING_US, n: 0 },
    act,
  }));

/** A growth ends just before another act would be due, so that two presses stay apart. */
export const growthLengthUs = (actCount: number): Micros => actCount * GROW_SPACING_US - 1;

/** Returns the span of the press that ends `interventions`, if it has begun by `now`. */
export function growthSpan(interventions: readonly Intervention[], now: Position) {
  const acts = trailingGrowth(interventions);
  const from = acts[0]?.at;
  if (!from || comparePositions(now, from) < 0) return null;
  return { from, count: acts.length, endUs: from.timeUs + growthLengthUs(acts.length) };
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

/** Returns null unless `interventions` end with a growth that has begun, and whose events are at hand. */
export function readGrowth(
  interventions: readonly Intervention[],
  now: Position,
  eventsBetween: (from: Position, to: Position) => readonly AuroraEvent[],
): Growth | null {
  const span = growthSpan(interventions, now);
  if (!span) return null;
  const { from, count, endUs } = span;
  const to = now.timeUs < endUs ? now : { timeUs: endUs, n: 0 };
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
