import { ChevronRight } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import { useState } from 'react';
import { PAUSE_REASON_LABELS } from '../../../app/commands/time.ts';
import { PAUSE_REASONS } from '../../../app/store/event-filter.ts';
import { capitalize } from '../../../text/format.ts';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import { CommandItem, MenuItem, MenuLabel, MenuSeparator } from '../../kit/menu/menu-items.tsx';

const STEP_COMMANDS = [
  'step-back',
  'step',
  'previous-beat',
  'next-beat',
  'next-commit',
  'live',
] as const;

/** The menu stays open after a step, since users often take several in a row. */
export function TimeToolItems() {
  const [showsPauseOn, setShowsPauseOn] = useState(false);
  if (showsPauseOn) return <PauseOnItems />;
  return (
    <>
      {STEP_COMMANDS.map((id) => (
        <CommandItem key={id} id={id} keepsOpen />
      ))}
      <MenuSeparator />
      <MenuItem keepsOpen onSelect={() => setShowsPauseOn(true)}>
        Pause on…
        <ChevronRight aria-hidden="true" />
      </MenuItem>
      <CommandItem id="loop" isToggle />
      <CommandItem id="beats-scale" isToggle />
    </>
  );
}

/** Focuses the first checkbox, because this group replaces the menu item that had focus. */
const focusFirst = (group: HTMLElement | null): void =>
  group?.querySelector<HTMLElement>('[role=menuitemcheckbox]')?.focus();

/** The menu stays open on selection, since users often toggle several. */
function PauseOnItems() {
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
