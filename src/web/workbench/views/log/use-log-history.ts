import { LogHistory } from '../../../../analysis/log/log-history.ts';
import { IncrementalRunReader } from '../../../../app/selectors/run-reader.ts';
import { useViewHistory, type ViewHistory } from '../frame/view-history.tsx';

/** The log history up to the current position. */
export const LOG_HISTORY: ViewHistory<LogHistory> = {
  createReader: () => new IncrementalRunReader(() => new LogHistory()),
  read: 'readToPlayhead',
};

export const useLogHistory = (): (() => LogHistory) => useViewHistory(LOG_HISTORY);
