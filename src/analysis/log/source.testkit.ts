import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { deriveLogCopies, type LogChoices } from './log-copies.ts';
import { LogHistory } from './log-history.ts';

/** Derives the log from a whole run's events, without an account or a word. */
export function copiesOf(
  view: ClusterView,
  events: Iterable<AuroraEvent>,
  group: LogChoices['group'],
) {
  const history = new LogHistory();
  for (const event of events) history.read(event);
  const source = { view, history, account: null, ownWrites: [], unloggedWord: null, firstLsn: 0 };
  return deriveLogCopies(source, { group, selected: null, maxStretches: 12 });
}
