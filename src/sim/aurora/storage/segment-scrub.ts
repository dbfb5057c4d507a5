import type { Effect } from '../../engine/effect.ts';
import type { DiskDoneMessage } from '../messages/messages.ts';
import { note } from '../notes/note.ts';
import { isVersionIntact } from './rebuild-page.ts';
import type { SegmentRule } from './segment.ts';
import { cloneSegment, incrementStepCount, STORAGE_STEP } from './segment.ts';
import { scheduleBackgroundWork } from './segment-background.ts';
import { startBlockRepair } from './segment-block-repair.ts';

/**
 * Storage step 8: verifies the checksum of every stored page version, and starts repairing any that
 * fail (SIGMOD'17 §3.3).
 */
export const scrubSegment: SegmentRule<DiskDoneMessage> = (segment, { atUs }) => {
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
  next.scrub = {
    armed: false,
    verifiedScl: bad === 0 ? segment.scl : 0,
    badBlocks: next.scrub.badBlocks,
  };
  effects.push(note({ type: 'scrubbed', segment: segment.id, blocks, bad }));
  return scheduleBackgroundWork(next, effects);
};
