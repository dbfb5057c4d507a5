import { useState } from 'react';
import { LogHistory } from '../../../../analysis/history/log-history.ts';
import { IncrementalRunReader } from '../../../../app/selectors/run-reader.ts';
import { usePage } from '../../hooks/page.ts';

/**
 * Returns a function that gives the log history up to the current position, updated incrementally
 * as the run advances.
 */
export function useLogHistory(): () => LogHistory {
  const { player } = usePage();
  const [reader] = useState(() => new IncrementalRunReader(() => new LogHistory()));
  return () => reader.readToPlayhead(player);
}
