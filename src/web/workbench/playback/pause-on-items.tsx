import { Check } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import { PAUSE_REASON_LABELS } from '../../../app/commands/time.ts';
import { PAUSE_REASONS } from '../../../app/store/event-filter.ts';
import { capitalize } from '../../../text/format.ts';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import styles from '../../kit/menu/menu.module.css';

/** Focuses the first checkbox, because this group replaces the menu item that had focus. */
const focusFirst = (group: HTMLElement | null): void =>
  group?.querySelector<HTMLElement>('[role=menuitemcheckbox]')?.focus();

/**
 * A checkbox for each kind of event that can pause playback. The menu stays open on selection,
 * since users often toggle several.
 */
export function PauseOnItems() {
  const { store } = usePage();
  const pauseOn = useAppState((state) => state.pauseOn);
  return (
    <DropdownMenu.Group ref={focusFirst}>
      <DropdownMenu.Label className={styles['label']}>Pause on</DropdownMenu.Label>
      {PAUSE_REASONS.map((reason) => (
        <DropdownMenu.CheckboxItem
          key={reason}
          className={styles['item']}
          checked={pauseOn.includes(reason)}
          onSelect={(event) => {
            event.preventDefault();
            store.getState().togglePauseOn(reason);
          }}
        >
          {capitalize(PAUSE_REASON_LABELS[reason])}
          <DropdownMenu.ItemIndicator className={styles['check']}>
            <Check aria-hidden="true" />
          </DropdownMenu.ItemIndicator>
        </DropdownMenu.CheckboxItem>
      ))}
    </DropdownMenu.Group>
  );
}
