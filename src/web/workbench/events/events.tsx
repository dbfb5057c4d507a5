/**
 * The Events panel narrates the run, one sentence per event. The player supplies a filtered window
 * of rows around the playhead. `event-filter-bar.tsx` edits the filter, `event-list.tsx` handles
 * scrolling and keyboard focus, and `event-row.tsx` renders a row and its details.
 */

import { Button } from '../../kit/button.tsx';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import { useCommandState } from '../../kit/hooks/use-command-state.ts';
import { EventFilterBar } from './event-filter-bar.tsx';
import { EventList } from './event-list.tsx';
import styles from './events.module.css';
import { useEventRows } from './use-event-rows.ts';

/** Lists the events up to the playhead, and a few beyond it. */
export function EventsPanel() {
  const text = useAppState(({ filter }) => filter.text);
  return (
    <div className={styles['panel']}>
      <h2 className="visually-hidden">Events</h2>
      <EventFilterBar />
      <MatchingEvents key={text} />
    </div>
  );
}

function MatchingEvents() {
  const rows = useEventRows();
  return rows.length > 0 ? <EventList rows={rows} /> : <EmptyState />;
}

/** Renders nothing if the command is a toggle that is already on. */
function CommandButton({ id }: { readonly id: string }) {
  const { title, keys, isPressed, run } = useCommandState(id);
  return isPressed ? null : (
    <Button shortcut={keys} onClick={run}>
      {title}
    </Button>
  );
}

function EmptyState() {
  const { store } = usePage();
  const filtered = useAppState(({ filter }) => filter.text !== '' || filter.chips.length > 0);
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
