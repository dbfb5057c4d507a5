import { useRef } from 'react';
import type { PlayerSummary } from '../../../app/store/app-store.ts';
import { useSummary } from './page.ts';

/** The run as React shows it, at most once in `ms` while it plays; what a person does to it, at once. */
export function useSlowSummary(ms: number): PlayerSummary {
  const shown = useRef<{ readonly summary: PlayerSummary; readonly atMs: number }>(null);
  return useSummary((summary) => {
    const { summary: before, atMs = 0 } = shown.current ?? {};
    const goesOn =
      summary.state === 'playing' &&
      before?.state === 'playing' &&
      before.interventions === summary.interventions;
    const canReuse = before === summary || (goesOn && performance.now() - atMs < ms);
    if (before && canReuse) return before;
    shown.current = { summary, atMs: performance.now() };
    return summary;
  });
}
