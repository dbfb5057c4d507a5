import { useAppState, useCommand, usePage, useRunSummary } from '../hooks/page.ts';
import { Button } from '../kit/button.tsx';
import { EventFilterBar } from './event-filter-bar.tsx';
import { EventList } from './event-list.tsx';
import styles from './events.module.css';

/** What happened, in sentences, up to the present moment and a little beyond. */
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

/** A command of the registry as a button with words; what is on already is not offered. */
function CommandButton({ id }: { readonly id: string }) {
  const command = useCommand(id);
  // What is on depends on the run.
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
