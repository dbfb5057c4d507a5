import { Popover } from 'radix-ui';
import { type ReactElement, useState } from 'react';
import { usePage } from '../hooks/page.ts';
import { Dialog } from '../kit/dialog.tsx';
import { ScenarioList } from './scenario-list.tsx';
import styles from './scenarios.module.css';

/** All scenarios, below the name of the present one. */
export function ScenarioPopover({ trigger }: { readonly trigger: ReactElement }) {
  const [open, setOpen] = useState(true);
  return (
    <Popover.Root open={open} onOpenChange={setOpen}>
      <Popover.Trigger asChild>{trigger}</Popover.Trigger>
      <Popover.Portal container={document.getElementById('header')}>
        <Popover.Content
          className={styles['scenarios']}
          align="start"
          collisionPadding={8}
          aria-label="Scenarios"
        >
          <ScenarioList close={() => setOpen(false)} />
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}

/** The same where there is no room for its name. */
export function ScenariosDialog() {
  const { store } = usePage();
  return (
    <Dialog title="Scenarios">
      <ScenarioList close={() => store.getState().openDialog(null)} />
    </Dialog>
  );
}
