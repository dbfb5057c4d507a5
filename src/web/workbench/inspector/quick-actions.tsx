import { DropdownMenu } from 'radix-ui';
import { useState } from 'react';
import type { EntityRef } from '../../../app/store/app-store.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { Button } from '../../kit/button.tsx';
import { isQuickAction, menuActionsFor } from '../actions/actions.ts';
import { ActionButton, BUTTON_KIND_BY_GROUP } from './action-button.tsx';
import { ActionMenuContent } from './action-menu-content.tsx';
import styles from './inspector.module.css';

interface QuickActionsProps {
  readonly view: ClusterView;
  readonly selection: EntityRef;
}

/** Buttons for the most common actions on the selection, plus a button that opens the full menu. */
export function QuickActions({ view, selection }: QuickActionsProps) {
  const [isOpen, setOpen] = useState(false);
  const actions = menuActionsFor(view, selection).filter(isQuickAction);
  // Emphasize only one button, preferably a repair. If every button were red, the color would not
  // work as a warning.
  const emphasized = actions.find(({ group }) => group === 'Heal') ?? actions[0];
  return (
    <div className={styles['actions']} role="group" aria-label="Actions">
      {actions.map((action) => (
        <ActionButton
          key={action.id}
          action={action}
          kind={action === emphasized ? BUTTON_KIND_BY_GROUP[action.group] : 'plain'}
        />
      ))}
      <DropdownMenu.Root open={isOpen} onOpenChange={setOpen} modal={false}>
        <DropdownMenu.Trigger asChild>
          <Button shortcut="M">More</Button>
        </DropdownMenu.Trigger>
        {isOpen ? (
          <ActionMenuContent subject={selection} omit={isQuickAction} align="end" sideOffset={8} />
        ) : null}
      </DropdownMenu.Root>
    </div>
  );
}
