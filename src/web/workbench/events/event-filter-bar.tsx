import { Search } from 'lucide-react';
import type { FilterChip } from '../../../app/store/app-store.ts';
import type { NarrationLevel } from '../../../sim/aurora/narration/key-events.ts';
import { useAppState, usePage } from '../hooks/page.ts';
import styles from './events.module.css';

const LEVELS: readonly (readonly [NarrationLevel, string])[] = [
  ['beat', 'Key events'],
  ['event', 'All events'],
  ['trace', 'Trace'],
];

const CHIPS: readonly (readonly [FilterChip, string])[] = [
  ['selection', 'Selection'],
  ['transaction', 'Transaction'],
  ['failures', 'Failures'],
  ['reads', 'Reads'],
  ['changes', 'Changes'],
];

/** One line to filter by; what else there is to choose comes with the focus, and stays while something is chosen. */
export function EventFilterBar() {
  const { store } = usePage();
  const { text, chips, level } = useAppState((state) => state.filter);
  const isFiltered = text !== '' || chips.length > 0 || level !== 'beat';
  return (
    // It takes the focus of a press where buttons get none, so that they are still there to be pressed.
    <div className={styles['filter']} data-set={isFiltered || undefined} tabIndex={-1}>
      <label className={styles['search']}>
        <Search aria-hidden="true" />
        <span className="visually-hidden">Filter events</span>
        <input
          id="events-filter"
          type="search"
          placeholder="Filter"
          value={text}
          onChange={({ target }) => store.getState().setFilter({ text: target.value })}
        />
        <span aria-hidden="true">/</span>
      </label>
      <div className={styles['choices']}>
        <LevelPicker level={level} />
        <div role="group" aria-label="Filter by category">
          {CHIPS.map(([chip, label]) => (
            <button
              key={chip}
              type="button"
              aria-pressed={chips.includes(chip)}
              onClick={() => store.getState().toggleChip(chip)}
            >
              {label}
            </button>
          ))}
        </div>
      </div>
    </div>
  );
}

/** How much is told: moments worth stopping at, or all of it. */
function LevelPicker({ level }: { readonly level: NarrationLevel }) {
  const { store } = usePage();
  return (
    <div role="group" aria-label="Level of detail">
      {LEVELS.map(([name, label]) => (
        <button
          key={name}
          type="button"
          aria-pressed={name === level}
          onClick={() => store.getState().setFilter({ level: name })}
        >
          {label}
        </button>
      ))}
    </div>
  );
}
