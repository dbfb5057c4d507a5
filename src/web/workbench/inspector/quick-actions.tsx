import { DropdownMenu } from 'radix-ui';
import { useState } from 'react';
import { Button } from '../../kit/button.tsx';
import { usePage } from '../../kit/hooks/page.ts';
import { isQuickAction, menuActionsFor } from '../actions/actions.ts';
import type { MenuActionGroup } from '../actions/power-action.ts';
import { runMenuAction } from '../hooks/use-run-action.ts';
import { ActionMenuContent } from './action-menu-content.tsx';
import type { SelectionProps } from './facts/fact.ts';
import styles from './inspector.module.css';

const KIND_BY_GROUP: Partial<Record<MenuActionGroup, 'danger' | 'primary'>> = {
  Fault: 'danger',
  Heal: 'primary',
};

/** Buttons for the most common actions on the selection, plus a button that opens the full menu. */
export function QuickActions({ view, selection }: SelectionProps) {
  const page = usePage();
  const [isOpen, setOpen] = useState(false);
  const actions = menuActionsFor(view, selection).filter(isQuickAction);
  // Emphasize only one button, preferably a repair. If every button were red, the color would not
  // work as a warning.
  const emphasized = actions.find(({ group }) => group === 'Heal') ?? actions[0];
  return (
    <div className={styles['actions']} role="group" aria-label="Actions">
      {actions.map((action) => {
        const { disabledReason, description, label, shortLabel = label } = action;
        return (
          <Button
            key={action.id}
            kind={(action === emphasized && KIND_BY_GROUP[action.group]) || 'plain'}
            shortcut={action.keys}
            title={disabledReason ?? description ?? label}
            // Give screen readers the full label, which also names the target.
            aria-label={label.startsWith(shortLabel) ? label : undefined}
            aria-disabled={disabledReason !== undefined}
            onClick={() => runMenuAction(page, action)}
          >
            {shortLabel}
          </Button>
        );
      })}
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
