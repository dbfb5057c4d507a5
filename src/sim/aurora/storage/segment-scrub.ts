import type { Delivery, Effect, RuleResult } from '../../engine/effect.ts';
import { Lazy } from '../../engine/lazy.ts';
import type { DiskDoneMessage } from '../messages/messages.ts';
import { note } from '../notes/note.ts';
import { isVersionIntact } from './rebuild-page.ts';
import { cloneSegment, incrementStepCount, type Segment, STORAGE_STEP } from './segment.ts';
import { scheduleBackgroundWork } from './segment-background.ts';

/** No block goes bad unless the user corrupts one, so the repair rules load after the first picture. */
export const lazyBlockRepair = new Lazy<typeof import('./segment-block-repair.ts')>();

export const startBlockRepair = lazyBlockRepair.forward('startBlockRepair');

/** Step 8: every stored version is read and its sum computed and compared (SIGMOD'17 §3.3). */
export function scrubSegment(
  segment: Segment,
  { atUs }: Delivery<DiskDoneMessage>,
): RuleResult<Segment> {
  const next = cloneSegment(segment);
  const effects: Effect[] = [];
  let blocks = 0;
  let bad = 0;
  segment.pages.forEach((stored, index) => {
    for (let i = 0; i < stored.versions.length; i++) {
      blocks++;
      if (isVersionIntact(stored, i)) continue;
      bad++;
      startBlockRepair(next, index, stored.versions[i]?.lsn ?? 0, 'scrub', atUs, effects);
    }
  });
  next.stepCounts = incrementStepCount(segment.stepCounts, STORAGE_STEP.scrub);
  next.scrub = { ...next.scrub, armed: false, verifiedScl: bad === 0 ? segment.scl : 0 };
  effects.push(note({ type: 'scrubbed', segment: segment.id, blocks, bad }));
  return scheduleBackgroundWork(next, effects);
}
