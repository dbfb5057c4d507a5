import { formatClockTime } from '../../sim/aurora/narration/clock-text.ts';
import type { SeekProgress } from '../run/run-player.ts';

/** What is said of a long way through a run, on every stage. */

export const STOP_SEEK_LABEL = 'Stop here';

/** Screen readers hear of a way that takes longer than this. */
export const SEEK_ANNOUNCE_DELAY_MS = 1_000;

export const seekProgressText = ({ toUs }: SeekProgress): string =>
  toUs === null ? 'Searching for the next event' : `Going to ${formatClockTime(toUs)}`;

export const seekAnnouncement = (progressText: string): string =>
  `${progressText}. Choose “${STOP_SEEK_LABEL}” to cancel.`;
