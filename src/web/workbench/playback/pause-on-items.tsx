import { DropdownMenu } from 'radix-ui';
import { PAUSE_REASON_LABELS } from '../../../app/commands/time.ts';
import { PAUSE_REASONS } from '../../../app/store/event-filter.ts';
import { capitalize } from '../../../text/format.ts';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import { MenuItem, MenuLabel } from '../../kit/menu/menu-items.tsx';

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
      <MenuLabel>Pause on</MenuLabel>
      {PAUSE_REASONS.map((reason) => (
        <MenuItem
          key={reason}
          checked={pauseOn.includes(reason)}
          onSelect={() => store.getState().togglePauseOn(reason)}
        >
          {capitalize(PAUSE_REASON_LABELS[reason])}
        </MenuItem>
      ))}
    </DropdownMenu.Group>
  );
}
