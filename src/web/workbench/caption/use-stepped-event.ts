import { useEffect, useState } from 'react';
import { usePage, useRunSummary } from '../../kit/hooks/page.ts';

/** How long the “Stepped back over” notice replaces the event. */
const STEP_BACK_NOTICE_MS = 2_500;

/** Describes the event to which the user has stepped. Returns an empty string after any other move. */
export function useSteppedEvent(): string {
  const count = useRunSummary((summary) => (summary.state === 'playing' ? null : summary.count));
  const { player } = usePage();
  const event = useRunSummary(({ caption }) => (player.hasStepped() ? caption : ''));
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
