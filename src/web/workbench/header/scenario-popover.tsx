import { Popover } from 'radix-ui';
import { type ReactElement, useState } from 'react';
import { popoverMargins } from '../../kit/safe-area.ts';
import { ScenarioList } from './scenario-list.tsx';
import styles from './scenarios.module.css';

/** Shows the scenario list in a popover below the scenario button. */
export function ScenarioPopover({ trigger }: { readonly trigger: ReactElement }) {
  const [open, setOpen] = useState(false);
  return (
    <Popover.Root open={open} onOpenChange={setOpen}>
      <Popover.Trigger asChild>{trigger}</Popover.Trigger>
      <Popover.Portal container={document.getElementById('header')}>
        <Popover.Content
          className={styles['scenarios']}
          align="start"
          collisionPadding={open ? popoverMargins() : 0}
          aria-label="Scenarios"
        >
          <ScenarioList close={() => setOpen(false)} />
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}
