import { useRef } from 'react';
import type { PlayerSummary } from '../../../app/store/app-store.ts';
import { useRunSummary } from '../../kit/hooks/page.ts';

/**
 * Returns the run summary, updated at most once per `intervalMs` during playback. User actions
 * update it immediately.
 */
export function useThrottledSummary(intervalMs: number): PlayerSummary {
  const cached = useRef<{ readonly summary: PlayerSummary; readonly atMs: number }>(null);
  return useRunSummary((summary) => {
    const { summary: before, atMs = 0 } = cached.current ?? {};
    const stillPlaying =
      summary.state === 'playing' &&
      before?.state === 'playing' &&
      before.interventions === summary.interventions;
    const canReuse = before === summary || (stillPlaying && performance.now() - atMs < intervalMs);
    if (before && canReuse) return before;
    cached.current = { summary, atMs: performance.now() };
    return summary;
  });
}
