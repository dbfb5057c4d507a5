import type { EntityRef } from '../../../app/store/app-store.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { Button } from '../../kit/button.tsx';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import { INLINE_ACTION_COUNT, menuActionsFor } from '../actions/actions.ts';
import { ActionButton, BUTTON_KIND_BY_GROUP } from './action-button.tsx';
import styles from './inspector.module.css';

/**
 * The number of label characters that fit in one row of the narrowest panel, without shortcut
 * hints.
 */
const MAX_ROW_CHARS = 26;

interface QuickActionsProps {
  readonly view: ClusterView;
  readonly selection: EntityRef;
}

/** Buttons for the most common actions on the selection, plus a button that opens the full menu. */
export function QuickActions({ view, selection }: QuickActionsProps) {
  const { store } = usePage();
  const isOpen = useAppState((state) => state.menu !== null);
  const actions = menuActionsFor(view, selection).slice(0, INLINE_ACTION_COUNT);
  // Emphasize only one button, preferably a repair. If every button were red, the color would not
  // work as a warning.
  const emphasized = actions.find(({ group }) => group === 'Heal') ?? actions[0];
  const charCount = ['More', ...actions.map(({ shortLabel, label }) => shortLabel ?? label)].join(
    '',
  ).length;
  return (
    <div
      className={styles['actions']}
      role="group"
      aria-label="Actions"
      data-rows={charCount > MAX_ROW_CHARS ? 2 : 1}
    >
      {actions.map((action) => (
        <ActionButton
          key={action.id}
          action={action}
          kind={action === emphasized ? BUTTON_KIND_BY_GROUP[action.group] : 'plain'}
        />
      ))}
      <Button
        shortcut="M"
        aria-haspopup="menu"
        aria-expanded={isOpen}
        data-opens-menu
        onClick={({ currentTarget }) => {
          // The menu opens at the focused element, and some browsers do not focus a button on
          // click.
          currentTarget.focus();
          store.getState().openMenu(selection);
        }}
      >
        More
      </Button>
    </div>
  );
}
