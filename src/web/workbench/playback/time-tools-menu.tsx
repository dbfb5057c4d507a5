import { ChevronRight } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import { type ReactElement, useState } from 'react';
import { useCommand } from '../../kit/hooks/page.ts';
import styles from '../../kit/menu/menu.module.css';
import { Menu } from '../../kit/menu/menu.tsx';
import { PauseOnItems } from './pause-on-items.tsx';
import { CommandToggleItems } from './toggle-items.tsx';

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
      <DropdownMenu.Separator className={styles['separator']} />
      <DropdownMenu.Item
        className={styles['item']}
        onSelect={(event) => {
          event.preventDefault();
          setShowsPauseOn(true);
        }}
      >
        Pause on…
        <ChevronRight aria-hidden="true" />
      </DropdownMenu.Item>
      <CommandToggleItems ids={['loop', 'beats-scale']} />
      <CommandItem id="history" />
    </>
  );
}

function CommandItem({
  id,
  keepsOpen = false,
}: {
  readonly id: string;
  readonly keepsOpen?: boolean;
}) {
  const command = useCommand(id);
  return (
    <DropdownMenu.Item
      className={styles['item']}
      onSelect={(event) => {
        if (keepsOpen) event.preventDefault();
        void command.run();
      }}
    >
      {command.title()}
      <span className={styles['keys']} translate="no" aria-hidden="true">
        {command.keys[0]}
      </span>
    </DropdownMenu.Item>
  );
}
