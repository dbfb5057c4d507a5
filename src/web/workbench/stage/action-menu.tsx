import { DropdownMenu } from 'radix-ui';
import { Fragment, useState } from 'react';
import type { EntityRef } from '../../../app/store/app-store.ts';
import { AT_HAND, actionsFor } from '../actions/actions.ts';
import type { Action, ActionGroup } from '../actions/power-action.ts';
import { foreseeable } from '../foresight/foreseeable.ts';
import { MenuForesight } from '../foresight/menu-foresight.tsx';
import { type PreviewPlacement, useForesight } from '../foresight/use-foresight.ts';
import { useApp, useCommand, usePage, useView } from '../hooks/page.ts';
import { useMedia } from '../hooks/use-media.ts';
import { usePanel } from '../hooks/use-panel.ts';
import { usePerform } from '../hooks/use-perform.ts';
import { factsOf } from '../inspector/facts/facts.ts';
import styles from '../kit/menu.module.css';

/** What stands together; what is mended keeps the place where it was broken. */
const GROUPS: readonly (readonly ActionGroup[])[] = [['Workload'], ['Fault', 'Heal'], ['Change']];

/** The button that asked for the menu, else the one over the drawing; without either, the middle of the page. */
const anchorOf = ({ id }: EntityRef): HTMLElement | null =>
  document.querySelector<HTMLElement>('[data-opens-menu]:focus') ??
  document.querySelector<HTMLElement>(`[data-target="${CSS.escape(id)}"]`);

/** Everything that can be done to one thing, beside that thing. */
export function OpenActionMenu({ subject }: { readonly subject: EntityRef }) {
  const { store } = usePage();
  const view = useView();
  const perform = usePerform();
  // Without a pointer each item says below its name what it does, and a low window has room for items alone.
  const hasFoot = useMedia('(hover: hover) and (min-height: 800px)');
  const [anchor] = useState(() => anchorOf(subject));
  const box = anchor?.getBoundingClientRect();
  if (!view) return null;
  const isBelow = anchor?.hasAttribute('data-opens-menu') ?? false;
  // There the first of them stand beside the button.
  const actions = actionsFor(view, subject).slice(isBelow ? AT_HAND : 0);
  const place = hasFoot ? 'menu' : 'beside';
  const choose = (action: Action): void => {
    store.getState().select(subject);
    perform(action);
  };
  return (
    <DropdownMenu.Root
      open
      modal={false}
      onOpenChange={(open) => {
        if (!open) store.getState().openMenu(null);
      }}
    >
      <DropdownMenu.Trigger asChild>
        <span
          aria-hidden="true"
          style={{
            position: 'fixed',
            insetInlineStart: box ? box.left : innerWidth / 2,
            insetBlockStart: box ? box.top : innerHeight / 2,
            inlineSize: box?.width ?? 0,
            blockSize: box?.height ?? 0,
            pointerEvents: 'none',
          }}
        />
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal container={document.getElementById('stage')}>
        <DropdownMenu.Content
          className={styles['menu']}
          side={isBelow ? 'bottom' : 'right'}
          align={isBelow ? 'end' : 'start'}
          sideOffset={isBelow ? 8 : 0}
          collisionPadding={8}
          // In a low window it scrolls.
          tabIndex={0}
          aria-label={`Actions for ${subject.id}`}
          onCloseAutoFocus={(event) => {
            event.preventDefault();
            anchor?.focus();
          }}
        >
          {GROUPS.map((kinds) => {
            const sectionActions = actions.filter(({ group }) => kinds.includes(group));
            return sectionActions.length === 0 ? null : (
              <Fragment key={kinds.join()}>
                {sectionActions.map((action) => (
                  <Item key={action.id} {...{ action, place, choose }} />
                ))}
                <DropdownMenu.Separator className={styles['line']} />
              </Fragment>
            );
          })}
          {actions
            .filter(({ group }) => group === 'Inspect')
            .map((action) => (
              <Item key={action.id} {...{ action, place, choose }} />
            ))}
          <Looks subject={subject} />
          {hasFoot ? (
            <MenuForesight
              first={actions.find((action) => foreseeable(action) !== null)}
              all={actions}
            />
          ) : null}
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  );
}

/** Ways to look at it, and to let others look. */
function Looks({ subject }: { readonly subject: EntityRef }) {
  const { store } = usePage();
  const view = useView();
  const copyLink = useCommand('copy-link');
  const panel = usePanel();
  const isSelected = useApp(
    ({ selection }) => selection?.kind === subject.kind && selection.id === subject.id,
  );
  const { select, requestChart, openPanel } = store.getState();
  const inspect = (show: (subject: EntityRef) => void): void => {
    show(subject);
    openPanel('inspect');
  };
  return (
    <>
      {isSelected && panel === 'inspect' ? null : (
        <DropdownMenu.Item className={styles['item']} onSelect={() => inspect(select)}>
          Show in the Inspect panel
        </DropdownMenu.Item>
      )}
      {view && factsOf(view, subject)?.chart ? (
        <DropdownMenu.Item className={styles['item']} onSelect={() => inspect(requestChart)}>
          Show statechart
        </DropdownMenu.Item>
      ) : null}
      <DropdownMenu.Item
        className={styles['item']}
        onSelect={() => {
          // The link leads to it, too.
          select(subject);
          void copyLink.run();
        }}
      >
        {copyLink.title()}
        <span className={styles['keys']} aria-hidden="true">
          {copyLink.keys[0]}
        </span>
      </DropdownMenu.Item>
    </>
  );
}

interface ItemProps {
  readonly action: Action;
  /** Where it says what it would do. */
  readonly place: PreviewPlacement;
  choose(action: Action): void;
}

/** What cannot be done now can still be reached, and says why. */
function Item({ action, place, choose }: ItemProps) {
  const { label, keys, blocked, description } = action;
  const previewHandlers = useForesight(foreseeable(action), place);
  return (
    <DropdownMenu.Item
      className={styles['item']}
      aria-disabled={blocked !== undefined}
      {...previewHandlers}
      onSelect={(event) => {
        if (blocked) event.preventDefault();
        else choose(action);
      }}
    >
      <span>
        {label}
        {blocked ? <small>{blocked}</small> : null}
        {description && !blocked ? <small className={styles['says']}>{description}</small> : null}
      </span>
      {keys ? (
        <span className={styles['keys']} aria-hidden="true">
          {keys}
        </span>
      ) : null}
    </DropdownMenu.Item>
  );
}
