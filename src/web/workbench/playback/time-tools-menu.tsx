import { ChevronRight } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import { type ReactElement, useState } from 'react';
import { useCommand } from '../hooks/page.ts';
import { AutoOpenMenu } from '../kit/auto-open-menu.tsx';
import styles from '../kit/menu.module.css';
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

/** What can be done with time. Steps leave it open: one seldom takes only one. */
export function TimeToolsMenu({ trigger }: { readonly trigger: ReactElement }) {
  return (
    <AutoOpenMenu trigger={trigger} label="Time tools" region="playback">
      <TimeToolItems />
    </AutoOpenMenu>
  );
}

/** All of them, or the moments to pause on in their place. */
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
      <span className={styles['keys']} aria-hidden="true">
        {command.keys[0]}
      </span>
    </DropdownMenu.Item>
  );
}
