import type { EntityRef } from '../../../app/store/app-store.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { AT_HAND, actionsFor } from '../actions/actions.ts';
import { useApp, usePage } from '../hooks/page.ts';
import { Button } from '../kit/button.tsx';
import { ActionButton, KINDS } from './action-button.tsx';
import styles from './inspector.module.css';

/** So many letters have room in a row, on the narrowest panel and without their keys. */
const ROW_LETTERS = 26;

interface ActsProps {
  readonly view: ClusterView;
  readonly selection: EntityRef;
}

/** What is done most to what is selected. */
export function Acts({ view, selection }: ActsProps) {
  const { store } = usePage();
  const isOpen = useApp((state) => state.menu !== null);
  const shown = actionsFor(view, selection).slice(0, AT_HAND);
  // Only one may stand out, what mends before all else: a row of red buttons warns of nothing.
  const emphasized = shown.find(({ group }) => group === 'Heal') ?? shown[0];
  const letters = ['More', ...shown.map(({ short, label }) => short ?? label)].join('').length;
  return (
    <div
      className={styles['acts']}
      role="group"
      aria-label="Actions"
      data-rows={letters > ROW_LETTERS ? 2 : 1}
    >
      {shown.map((action) => (
        <ActionButton
          key={action.id}
          action={action}
          kind={action === emphasized ? KINDS[action.group] : 'plain'}
        />
      ))}
      <Button
        keys="M"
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
