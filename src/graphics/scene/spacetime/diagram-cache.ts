import type { FollowedWrite } from '../../../analysis/spacetime/messages/followed-write.ts';
import { createMemo } from '../../../base/memoize.ts';
import type { DisplayItem } from '../drawing/display-list.ts';
import type { HitTarget } from '../drawing/picture.ts';
import type { LaneLayout } from './lanes.ts';

/** The two layers of the followed write, which lie below and above the other messages. */
export interface WriteLayers {
  readonly areas: readonly DisplayItem[];
  readonly marks: readonly DisplayItem[];
}

/**
 * Holds the parts of a diagram that do not change between two simulation events, so that the next
 * frame can reuse them.
 */
export const createDiagramCache = () => ({
  lanes: createMemo<LaneLayout>(),
  write: createMemo<FollowedWrite | null>(),
  writeSprites: createMemo<WriteLayers>(),
  laneNames: createMemo<readonly DisplayItem[]>(),
  hitTargets: createMemo<readonly HitTarget[]>(),
});

export type DiagramCache = ReturnType<typeof createDiagramCache>;
