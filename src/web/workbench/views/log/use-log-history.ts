import { useState } from 'react';
import { LogHistory } from '../../../../analysis/history/log-history.ts';
import { IncrementalRunReader } from '../../../../app/selectors/run-reader.ts';
import { usePage } from '../../hooks/page.ts';

/** What the log has to say up to now, read on as the run goes on. */
export function useLogHistory(): () => LogHistory {
  const { player } = usePage();
  const [reader] = useState(() => new IncrementalRunReader(() => new LogHistory()));
  return () => reader.readToPlayhead(player);
}
