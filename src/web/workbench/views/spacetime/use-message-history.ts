import { MessageHistory } from '../../../../analysis/spacetime/messages/message-history.ts';
import { IncrementalRunReader } from '../../../../app/selectors/run-reader.ts';
import { useViewHistory, type ViewHistory } from '../frame/view-history.tsx';

/**
 * The maximum number of past events to read. Reading more would be wasted work, because the history
 * cannot retain that many messages.
 */
const MAX_LOOKBACK_EVENTS = 10_000;

/** The message history up to the current position. */
export const MESSAGE_HISTORY: ViewHistory<MessageHistory> = {
  createReader: () =>
    new IncrementalRunReader(
      ({ scenario }) => new MessageHistory(scenario.config),
      MAX_LOOKBACK_EVENTS,
    ),
  read: 'readToPlayhead',
  skipsAhead: true,
};

export const useMessageHistory = (): (() => MessageHistory) => useViewHistory(MESSAGE_HISTORY);
