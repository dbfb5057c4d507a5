import { type KeyboardEvent, type ReactNode, useEffect, useRef } from 'react';
import { hasBrowserModifier } from './modifiers.ts';
import styles from './tabs.module.css';

const KEY_NAVIGATION: Readonly<Record<string, (index: number, count: number) => number>> = {
  ArrowRight: (index, count) => (index + 1) % count,
  ArrowLeft: (index, count) => (index + count - 1) % count,
  Home: () => 0,
  End: (_, count) => count - 1,
};

const VERTICAL_KEY_MAP: Readonly<Record<string, string>> = {
  ArrowUp: 'ArrowLeft',
  ArrowDown: 'ArrowRight',
};

function onKeyDown(event: KeyboardEvent<HTMLElement>): void {
  if (hasBrowserModifier(event)) return;
  const tabs = [...event.currentTarget.querySelectorAll<HTMLElement>('[role=tab]')];
  const at = tabs.indexOf(event.target as HTMLElement);
  const isVertical = event.currentTarget.ariaOrientation === 'vertical';
  const next =
    at < 0
      ? undefined
      : KEY_NAVIGATION[(isVertical && VERTICAL_KEY_MAP[event.key]) || event.key]?.(at, tabs.length);
  const tab = next === undefined ? undefined : tabs[next];
  if (!tab) return;
  tab.focus();
  tab.click();
  event.preventDefault();
}

/**
 * A tab list that follows the ARIA Authoring Practices: it has one tab stop, and the arrow keys
 * select a tab.
 */
export function TabList({
  label,
  hidden = false,
  orientation,
  children,
}: {
  readonly label: string;
  readonly hidden?: boolean;
  readonly orientation?: 'vertical';
  readonly children: ReactNode;
}) {
  return (
    <div
      role="tablist"
      aria-label={label}
      aria-orientation={orientation}
      hidden={hidden}
      className={styles['list']}
      onKeyDown={onKeyDown}
    >
      {children}
    </div>
  );
}

/** Scrolls only the tab list, not its ancestors, to reveal the tab. */
function scrollTabIntoView(tab: HTMLElement): void {
  const list = tab.parentElement;
  if (!list) return;
  const [tabRect, listRect] = [tab.getBoundingClientRect(), list.getBoundingClientRect()];
  const overflowPx = Math.max(0, tabRect.right - listRect.right);
  list.scrollLeft += tabRect.left < listRect.left ? tabRect.left - listRect.left : overflowPx;
}

interface TabProps {
  readonly id: string;
  /**
   * The prefix for element IDs: `{group}-{id}-tab` for the tab and `{group}-{id}-panel` for its
   * panel.
   */
  readonly group: string;
  readonly selected: boolean;
  /** Makes this tab the list's tab stop, for use when no tab is selected. */
  readonly isFallbackTabStop?: boolean;
  readonly children: ReactNode;
  onSelect(): void;
}

export function Tab({
  id,
  group,
  selected,
  isFallbackTabStop = false,
  children,
  onSelect,
}: TabProps) {
  const tab = useRef<HTMLButtonElement>(null);
  // Scroll the selected tab into view. Measure in the next animation frame, when the browser has to
  // lay out the page anyway.
  useEffect(() => {
    if (!selected) return;
    const request = requestAnimationFrame(() => tab.current && scrollTabIntoView(tab.current));
    return () => cancelAnimationFrame(request);
  }, [selected]);
  return (
    <button
      ref={tab}
      type="button"
      role="tab"
      id={`${group}-${id}-tab`}
      aria-selected={selected}
      aria-controls={selected ? `${group}-${id}-panel` : undefined}
      tabIndex={selected || isFallbackTabStop ? 0 : -1}
      className={styles['tab']}
      onClick={onSelect}
    >
      {children}
    </button>
  );
}
