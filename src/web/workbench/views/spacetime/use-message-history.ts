import { useState } from 'react';
import { MessageHistory } from '../../../../analysis/history/messages/message-history.ts';
import { IncrementalRunReader } from '../../../../app/selectors/run-reader.ts';
import { usePage } from '../../hooks/page.ts';

/** So many events have more messages than are kept. */
const MAX_LOOKBACK_EVENTS = 10_000;

/** What was said and done up to now, read on as the run goes on. */
export function useMessageHistory(): () => MessageHistory {
  const { player } = usePage();
  const [reader] = useState(
    () => new IncrementalRunReader(() => new MessageHistory(), MAX_LOOKBACK_EVENTS),
  );
  return () => reader.readToPlayhead(player);
}
