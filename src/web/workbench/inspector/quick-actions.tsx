import type { EntityRef } from '../../../app/store/app-store.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { INLINE_ACTION_COUNT, menuActionsFor } from '../actions/actions.ts';
import { useAppState, usePage } from '../hooks/page.ts';
import { Button } from '../kit/button.tsx';
import { ActionButton, BUTTON_KIND_BY_GROUP } from './action-button.tsx';
import styles from './inspector.module.css';

/** So many letters have room in a row, on the narrowest panel and without their keys. */
const MAX_ROW_CHARS = 26;

interface QuickActionsProps {
  readonly view: ClusterView;
  readonly selection: EntityRef;
}

/** What is done most to what is selected. */
export function QuickActions({ view, selection }: QuickActionsProps) {
  const { store } = usePage();
  const isOpen = useAppState((state) => state.menu !== null);
  const actions = menuActionsFor(view, selection).slice(0, INLINE_ACTION_COUNT);
  // Only one may stand out, what mends before all else: a row of red buttons warns of nothing.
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
          // The menu comes where the focus is, and not every browser moves it by a press.
          currentTarget.focus();
          store.getState().openMenu(selection);
        }}
      >
        More
      </Button>
    </div>
  );
}
