import { MessageHistory } from '../../../../analysis/spacetime/messages/message-history.ts';
import { IncrementalRunReader } from '../../../../app/selectors/run-reader.ts';
import type { ViewHistory } from '../frame/view-history.tsx';

/** The history cannot retain the messages of more events than this. */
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
