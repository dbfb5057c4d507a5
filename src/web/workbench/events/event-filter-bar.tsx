import { Search } from 'lucide-react';
import type { FilterChip } from '../../../app/store/app-store.ts';
import type { NarrationLevel } from '../../../sim/aurora/narration/key-events.ts';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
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

/**
 * The event filter. The level and category buttons appear only while the bar has focus or a filter
 * is set.
 */
export function EventFilterBar() {
  const { store } = usePage();
  const { text, chips, level } = useAppState((state) => state.filter);
  const isFiltered = text !== '' || chips.length > 0 || level !== 'beat';
  return (
    // Some browsers do not focus a clicked button. The container takes focus instead, so the
    // buttons stay visible during the click.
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
        <Toggles
          label="Level of detail"
          options={LEVELS}
          pressed={[level]}
          onPress={(name) => store.getState().setFilter({ level: name })}
        />
        <Toggles
          label="Filter by category"
          options={CHIPS}
          pressed={chips}
          onPress={store.getState().toggleChip}
        />
      </div>
    </div>
  );
}

interface TogglesProps<T> {
  readonly label: string;
  readonly options: readonly (readonly [T, string])[];
  readonly pressed: readonly T[];
  onPress(option: T): void;
}

function Toggles<T>({ label, options, pressed, onPress }: TogglesProps<T>) {
  return (
    <div role="group" aria-label={label}>
      {options.map(([option, text]) => (
        <button
          key={text}
          type="button"
          aria-pressed={pressed.includes(option)}
          onClick={() => onPress(option)}
        >
          {text}
        </button>
      ))}
    </div>
  );
}
