import { nextTask } from './next-task.ts';
import type { TimeSlice } from './sliced-task.ts';

/** Longer than a frame's slice, because only a progress bar moves during an import or an export. */
const SLICE_MS = 30;

/** Lets the page handle input if the time slice has expired. Throws if the user has canceled. */
export async function yieldToPage(slice: TimeSlice, signal: AbortSignal): Promise<void> {
  if (slice.isExpired()) {
    await nextTask();
    slice.start(SLICE_MS);
  }
  signal.throwIfAborted();
}
