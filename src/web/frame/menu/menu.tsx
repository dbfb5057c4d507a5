/** The menu of a button, or of something in a picture. */

import { DropdownMenu } from 'radix-ui';
import { type KeyboardEvent, type RefObject, useLayoutEffect, useRef, useState } from 'react';
import type { ReadonlyPlayer } from '../../../app/run/run-player.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { useFocusFallback } from '../../kit/hooks/use-focus-fallback.ts';
import { useFollowed } from '../../kit/hooks/use-followed.ts';
import { Icon } from '../../kit/icon.tsx';
import { overlays } from '../overlays.ts';
import styles from './menu.module.css';
import { MenuAnchor, type MenuSubject } from './menu-anchor.ts';

export interface MenuItem {
  readonly label: string;
  readonly description?: string | undefined;
  /** A disabled item stays focusable, and shows this. */
  readonly disabledReason?: string | undefined;
  /** Set on items of which one is chosen. */
  readonly isChecked?: boolean;
  run(): void;
}

export interface MenuContent {
  readonly items: readonly MenuItem[];
  /** The rarer items, which take the place of `items` when the user asks for them. */
  readonly more: readonly MenuItem[];
}

/** An item that leads to the other list. */
type Entry = MenuItem & { readonly turns?: 'next' | 'back' };

interface MenuProps {
  readonly player: ReadonlyPlayer;
  readonly anchor: MenuAnchor;
  contentOf(view: ClusterView): MenuContent;
}

const prevent = (event: { preventDefault(): void }): void => event.preventDefault();

const Menu = (props: MenuProps) => (
  <DropdownMenu.Root open modal={false}>
    {/* The subject's button belongs to the picture, so Radix gets a stand-in. */}
    <DropdownMenu.Trigger hidden />
    <DropdownMenu.Portal container={document.getElementById('stage')}>
      <MenuList {...props} />
    </DropdownMenu.Portal>
  </DropdownMenu.Root>
);

const isSameText = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

/**
 * Radix moves the focus in a timer, which a busy page runs after the next key. Enter would then
 * choose the first item, which kills. A letter leads to the next item that starts with it.
 */
function moveFocusByKey(event: KeyboardEvent<HTMLElement>): void {
  const { key, currentTarget, ctrlKey, metaKey, altKey } = event;
  if (ctrlKey || metaKey || altKey || key === ' ') return;
  const items = [...currentTarget.querySelectorAll('button')];
  const at = items.indexOf(event.target as HTMLButtonElement);
  const matches = items.flatMap(({ dataset }, k) =>
    dataset['label']?.toLowerCase().startsWith(key.toLowerCase()) ? k : [],
  );
  const steps = { ArrowDown: at + 1, ArrowUp: Math.max(at, 0) - 1, Home: 0, End: -1 };
  const index =
    key.length > 1 ? steps[key as keyof typeof steps] : (matches.find((k) => k > at) ?? matches[0]);
  if (index === undefined && key.length > 1) return;
  event.preventDefault();
  event.stopPropagation();
  if (index !== undefined) items.at(index % items.length)?.focus();
}

function MenuList({ player, anchor, contentOf }: MenuProps) {
  const [showsMore, setShowsMore] = useState(false);
  const readEntries = (): readonly Entry[] => {
    const { items, more } = contentOf(player.view());
    if (showsMore)
      return [{ label: 'Back', turns: 'back', run: () => setShowsMore(false) }, ...more];
    return more.length > 0
      ? [...items, { label: 'More', turns: 'next', run: () => setShowsMore(true) }]
      : items;
  };
  // The run plays on under the menu, so its items may change.
  const entries = useFollowed([player], readEntries, isSameText);
  // If the focused item has gone, the key that was meant for it must not choose another.
  const root: RefObject<HTMLDivElement | null> = useFocusFallback<HTMLDivElement>(() =>
    root.current?.focus(),
  );
  const wasShowingMore = useRef(false);
  useLayoutEffect(() => {
    if (root.current) anchor.show(root.current);
  });
  useLayoutEffect(() => {
    // “Back” returns to “More”, because the first item kills.
    const index = wasShowingMore.current && !showsMore ? -1 : 0;
    wasShowingMore.current = showsMore;
    [...(root.current?.querySelectorAll('button') ?? [])].at(index)?.focus();
  }, [showsMore, root]);
  const choose = (label: string): void => {
    const entry = readEntries().find((each) => each.label === label);
    if (!entry || entry.disabledReason) return;
    if (!entry.turns) anchor.close();
    if (!entry.isChecked) entry.run();
  };
  return (
    <DropdownMenu.Content
      ref={root}
      className={styles['menu']}
      // The top layer is neither clipped nor magnified with the page.
      popover="manual"
      // The menu scrolls in a short window, so it must be focusable.
      tabIndex={0}
      onKeyDownCapture={moveFocusByKey}
      aria-label={anchor.name}
      aria-labelledby={undefined}
      onCloseAutoFocus={prevent}
      onFocus={(event) => event.target === event.currentTarget && prevent(event)}
      onKeyDown={(event) => {
        // The page's shortcuts wait while a menu is open.
        event.stopPropagation();
        if (event.key === 'ArrowLeft') setShowsMore(false);
      }}
    >
      {entries.map((entry) => (
        <Item key={entry.label} entry={entry} choose={choose} />
      ))}
    </DropdownMenu.Content>
  );
}

function Item({ entry, choose }: { readonly entry: Entry; choose(label: string): void }) {
  const { label, description, disabledReason, turns, isChecked, run } = entry;
  const hint = disabledReason ?? description;
  return (
    <DropdownMenu.Item
      asChild
      className={styles['item']}
      role={isChecked === undefined ? 'menuitem' : 'menuitemradio'}
      aria-checked={isChecked}
      aria-disabled={!!disabledReason}
      onSelect={prevent}
      onClick={() => choose(label)}
      // The release of a right click or of a long press, which opened the menu, must not choose.
      onPointerUp={prevent}
      onKeyDown={({ key }) => key === 'ArrowRight' && turns === 'next' && run()}
    >
      <button type="button" data-label={label}>
        {turns === 'back' ? <Icon name="back" /> : null}
        <span>
          {label}
          {hint ? (
            <>
              {' '}
              <small>{hint}</small>
            </>
          ) : null}
        </span>
        {turns === 'next' ? <Icon name="next" /> : null}
        {isChecked ? <Icon name="done" /> : null}
      </button>
    </DropdownMenu.Item>
  );
}

let current: MenuAnchor | undefined;

/** Opens a menu at its subject's button, in place of any other. */
export function openMenu(
  player: ReadonlyPlayer,
  subject: MenuSubject,
  contentOf: MenuProps['contentOf'],
): Pick<MenuAnchor, 'close' | 'closed'> {
  current?.close();
  const anchor = new MenuAnchor(subject);
  anchor.closed.addEventListener('abort', () => overlays.setState({ menu: null }));
  overlays.setState({ menu: <Menu key={anchor.id} {...{ player, anchor, contentOf }} /> });
  current = anchor;
  return anchor;
}
