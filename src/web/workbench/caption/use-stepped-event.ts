import { useEffect, useState } from 'react';
import { usePage, useRunSummary } from '../../kit/hooks/page.ts';

/** How long the “Stepped back over” notice replaces the event. */
const STEP_BACK_NOTICE_MS = 2_500;

/** True if the position has moved since the run last played or changed. */
function useHasStepped(count: number | null): boolean {
  const { player } = usePage();
  const run = useRunSummary(() => player.run());
  const [start, setStart] = useState({ run, count, hasMoved: false });
  if (start.run !== run || (start.count === null) !== (count === null))
    setStart({ run, count, hasMoved: false });
  else if (start.count !== count && !start.hasMoved) setStart({ ...start, hasMoved: true });
  return start.hasMoved;
}

/** Describes the event to which the user has stepped. Returns an empty string during playback and after an action. */
export function useSteppedEvent(): string {
  const count = useRunSummary((summary) => (summary.state === 'playing' ? null : summary.count));
  const hasStepped = useHasStepped(count);
  const event = useRunSummary(({ caption }) => (hasStepped ? caption : ''));
  const undone = useRunSummary(({ undoCaption }) => undoCaption);
  const [expiredAtCount, setExpiredAtCount] = useState<number | null>(null);
  useEffect(() => {
    if (undone === '') return;
    const timer = setTimeout(() => setExpiredAtCount(count), STEP_BACK_NOTICE_MS);
    return () => {
      clearTimeout(timer);
      setExpiredAtCount(null);
    };
  }, [undone, count]);
  return undone !== '' && expiredAtCount !== count ? `Stepped back over: ${undone}` : event;
}
