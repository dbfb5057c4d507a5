import { ChevronRight } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import { type ReactElement, useState } from 'react';
import { useCommand } from '../hooks/page.ts';
import styles from '../kit/menu.module.css';
import { OpenedMenu } from '../kit/opened-menu.tsx';
import { PauseOnItems } from './pause-on-items.tsx';
import { ToggleItems } from './toggle-items.tsx';

const STEPS = ['step-back', 'step', 'previous-beat', 'next-beat', 'next-commit', 'live'] as const;

/** What can be done with time. Steps leave it open: one seldom takes only one. */
export function TimeTools({ trigger }: { readonly trigger: ReactElement }) {
  return (
    <OpenedMenu trigger={trigger} label="Time tools" region="playback">
      <Tools />
    </OpenedMenu>
  );
}

/** All of them, or the moments to pause on in their place. */
function Tools() {
  const [pauses, setPauses] = useState(false);
  if (pauses) return <PauseOnItems />;
  return (
    <>
      {STEPS.map((id) => (
        <Item key={id} id={id} stays />
      ))}
      <DropdownMenu.Separator className={styles['line']} />
      <DropdownMenu.Item
        className={styles['item']}
        onSelect={(event) => {
          event.preventDefault();
          setPauses(true);
        }}
      >
        Pause on…
        <ChevronRight aria-hidden="true" />
      </DropdownMenu.Item>
      <ToggleItems ids={['loop', 'beats-scale']} />
      <Item id="history" />
    </>
  );
}

function Item({ id, stays = false }: { readonly id: string; readonly stays?: boolean }) {
  const command = useCommand(id);
  return (
    <DropdownMenu.Item
      className={styles['item']}
      onSelect={(event) => {
        if (stays) event.preventDefault();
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
