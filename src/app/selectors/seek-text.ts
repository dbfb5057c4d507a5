import { formatClockTime } from '../../sim/aurora/narration/clock-text.ts';
import type { SeekProgress } from '../run/run-player.ts';

/** The label of the button that cancels a long seek. All views share it. */

export const STOP_SEEK_LABEL = 'Stop here';

/** A seek that takes longer than this is announced to screen readers. */
export const SEEK_ANNOUNCE_DELAY_MS = 1_000;

export const seekProgressText = ({ toUs }: SeekProgress): string =>
  toUs === null ? 'Searching for the next event' : `Going to ${formatClockTime(toUs)}`;

export const seekAnnouncement = (progressText: string): string =>
  `${progressText}. Choose “${STOP_SEEK_LABEL}” to cancel.`;
