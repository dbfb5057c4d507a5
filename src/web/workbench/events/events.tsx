import { useApp, useCommand, usePage, useSummary } from '../hooks/page.ts';
import { Button } from '../kit/button.tsx';
import { EventFilterLine } from './event-filter-line.tsx';
import { EventList } from './event-list.tsx';
import styles from './events.module.css';

/** What happened, in sentences, up to the present moment and a little beyond. */
export function EventsPanel() {
  return (
    <div className={styles['panel']}>
      <h2 className="visually-hidden">Events</h2>
      <EventFilterLine />
      <EventList />
      <NothingToShow />
    </div>
  );
}

/** A command of the registry as a button with words; what is on already is not offered. */
function Offer({ id }: { readonly id: string }) {
  const command = useCommand(id);
  // What is on depends on the run.
  useSummary((summary) => summary);
  if (command.isPressed?.()) return null;
  return (
    <Button keys={command.keys[0]} onClick={() => void command.run()}>
      {command.title()}
    </Button>
  );
}

function NothingToShow() {
  const { store } = usePage();
  const empty = useSummary((summary) => summary.eventRows.length === 0);
  const filtered = useApp(({ filter }) => filter.text !== '' || filter.chips.length > 0);
  if (!empty) return null;
  return filtered ? (
    <div className={styles['nothing']}>
      <p>No events match.</p>
      <Button onClick={() => store.getState().clearFilter()}>Clear filters</Button>
    </div>
  ) : (
    <div className={styles['nothing']}>
      <p>No events yet.</p>
      <Offer id="write" />
      <Offer id="workload" />
    </div>
  );
}
