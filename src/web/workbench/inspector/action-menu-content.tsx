import { DropdownMenu } from 'radix-ui';
import { type FocusEvent, Fragment, useRef } from 'react';
import type { EntityRef } from '../../../app/store/app-store.ts';
import { useAppState, useClusterView, useCommand, usePage } from '../../kit/hooks/page.ts';
import { useFocusFallback } from '../../kit/hooks/use-focus-fallback.ts';
import styles from '../../kit/menu/menu.module.css';
import { MenuItem, MenuSeparator } from '../../kit/menu/menu-items.tsx';
import { popoverMargins } from '../../kit/safe-area.ts';
import { hasStatechart, menuActionsFor } from '../actions/actions.ts';
import type { MenuAction, MenuActionGroup } from '../actions/power-action.ts';
import { useOpenPanel } from '../hooks/use-panel.ts';
import { runMenuAction } from '../hooks/use-run-action.ts';

/**
 * The action groups in each section of the menu. Faults and their repairs share a section, so that
 * a repair appears in the same place as its fault.
 */
const MENU_SECTIONS: readonly (readonly MenuActionGroup[])[] = [
  ['Workload'],
  ['Fault', 'Heal'],
  ['Change'],
  ['Inspect'],
];

interface ActionMenuContentProps extends DropdownMenu.DropdownMenuContentProps {
  readonly subject: EntityRef;
  /** Selects the actions that already have buttons beside the menu. */
  omit?(action: MenuAction, index: number): boolean;
}

/** The content of an open action menu. It must be inside a `DropdownMenu.Root`. */
export function ActionMenuContent({ subject, omit, ...rest }: ActionMenuContentProps) {
  const view = useClusterView();
  const menu = useFocusFallback<HTMLDivElement>((): void => menu.current?.focus());
  const hasFocusedItem = useRef(false);
  if (!view) return null;
  // When the focused item goes or is renamed, the menu takes the focus. Radix would pass it on to the
  // first item, which may be a fault.
  const onFocus = (event: FocusEvent): void => {
    if (event.target !== event.currentTarget) hasFocusedItem.current = true;
    else if (hasFocusedItem.current) event.preventDefault();
  };
  const actions = menuActionsFor(view, subject).filter((action, i) => !omit?.(action, i));
  return (
    <DropdownMenu.Portal container={document.getElementById('stage')}>
      <DropdownMenu.Content
        {...rest}
        ref={menu}
        className={styles['menu']}
        collisionPadding={popoverMargins()}
        // The menu scrolls in a short window, so it must be focusable.
        tabIndex={0}
        aria-label={`Actions for ${subject.id}`}
        aria-labelledby={undefined}
        onFocus={onFocus}
      >
        {MENU_SECTIONS.map((kinds) => {
          const sectionActions = actions.filter(({ group }) => kinds.includes(group));
          return sectionActions.length === 0 ? null : (
            <Fragment key={kinds.join()}>
              {sectionActions.map((action) => (
                <ActionMenuItem key={`${action.id} ${action.label}`} {...{ action, subject }} />
              ))}
              {kinds.includes('Inspect') ? null : <MenuSeparator />}
            </Fragment>
          );
        })}
        <InspectMenuItems subject={subject} />
      </DropdownMenu.Content>
    </DropdownMenu.Portal>
  );
}

function InspectMenuItems({ subject }: { readonly subject: EntityRef }) {
  const { store } = usePage();
  const copyLink = useCommand('copy-link');
  const panel = useOpenPanel();
  const isSelected = useAppState(
    ({ selection }) => selection?.kind === subject.kind && selection.id === subject.id,
  );
  const { select, requestChart, showPanel } = store.getState();
  const inspect = (show: (subject: EntityRef) => void): void => {
    show(subject);
    showPanel('inspect');
  };
  return (
    <>
      {isSelected && panel === 'inspect' ? null : (
        <MenuItem onSelect={() => inspect(select)}>Show in the Inspect panel</MenuItem>
      )}
      {hasStatechart(subject) ? (
        <MenuItem onSelect={() => inspect(requestChart)}>Show statechart</MenuItem>
      ) : null}
      <MenuItem
        keys={copyLink.keys[0]}
        onSelect={() => {
          // Select the entity first so that the link includes it.
          select(subject);
          void copyLink.run();
        }}
      >
        {copyLink.title()}
      </MenuItem>
    </>
  );
}

/** One action in the menu. A disabled action stays focusable and shows why it is disabled. */
function ActionMenuItem({ action, subject }: { action: MenuAction; subject: EntityRef }) {
  const page = usePage();
  const { label, keys, disabledReason, description } = action;
  const hint = disabledReason ?? description;
  return (
    <MenuItem
      keys={keys}
      aria-disabled={disabledReason !== undefined}
      onSelect={(event) => {
        if (disabledReason) return event.preventDefault();
        page.store.getState().select(subject);
        runMenuAction(page, action);
      }}
    >
      <span>
        {label}
        {hint ? <small>{hint}</small> : null}
      </span>
    </MenuItem>
  );
}
