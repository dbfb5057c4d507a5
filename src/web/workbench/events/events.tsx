/**
 * The Events panel narrates the run, one sentence per event. The player supplies a filtered window
 * of rows around the playhead. `event-filter-bar.tsx` edits the filter, `event-list.tsx` handles
 * scrolling and keyboard focus, and `event-row.tsx` renders a row and its details.
 */

import { Button } from '../../kit/button.tsx';
import { useAppState, useCommand, usePage, useRunSummary } from '../../kit/hooks/page.ts';
import { EventFilterBar } from './event-filter-bar.tsx';
import { EventList } from './event-list.tsx';
import styles from './events.module.css';

/** Lists the events up to the playhead, and a few beyond it. */
export function EventsPanel() {
  return (
    <div className={styles['panel']}>
      <h2 className="visually-hidden">Events</h2>
      <EventFilterBar />
      <EventList />
      <EmptyState />
    </div>
  );
}

/**
 * A text button for a registered command. Renders nothing if the command is a toggle that is
 * already on.
 */
function CommandButton({ id }: { readonly id: string }) {
  const command = useCommand(id);
  // Re-render when the run changes, because `isPressed` depends on it.
  useRunSummary((summary) => summary);
  if (command.isPressed?.()) return null;
  return (
    <Button shortcut={command.keys[0]} onClick={() => void command.run()}>
      {command.title()}
    </Button>
  );
}

function EmptyState() {
  const { store } = usePage();
  const empty = useRunSummary((summary) => summary.eventRows.length === 0);
  const filtered = useAppState(({ filter }) => filter.text !== '' || filter.chips.length > 0);
  if (!empty) return null;
  return filtered ? (
    <div className={styles['empty']}>
      <p>No events match.</p>
      <Button onClick={() => store.getState().clearFilter()}>Clear filters</Button>
    </div>
  ) : (
    <div className={styles['empty']}>
      <p>No events yet.</p>
      <CommandButton id="write" />
      <CommandButton id="workload" />
    </div>
  );
}
