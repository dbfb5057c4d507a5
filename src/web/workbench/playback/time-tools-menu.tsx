import { ChevronRight } from 'lucide-react';
import { type ReactElement, useState } from 'react';
import { Menu } from '../../kit/menu/menu.tsx';
import { CommandItem, MenuItem, MenuSeparator } from '../../kit/menu/menu-items.tsx';
import { PauseOnItems } from './pause-on-items.tsx';

const STEP_COMMANDS = [
  'step-back',
  'step',
  'previous-beat',
  'next-beat',
  'next-commit',
  'live',
] as const;

/**
 * The menu of stepping and timeline commands. It stays open after a step, since users often take
 * several in a row.
 */
export function TimeToolsMenu({ trigger }: { readonly trigger: ReactElement }) {
  return (
    <Menu trigger={trigger} region="playback">
      <TimeToolItems />
    </Menu>
  );
}

/** Renders the time tools, or the "Pause on" checkboxes once the user selects that item. */
function TimeToolItems() {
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
