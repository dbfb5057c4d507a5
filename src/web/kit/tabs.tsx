import { Tabs } from 'radix-ui';
import { type KeyboardEvent, useEffect, useRef } from 'react';
import { hasBrowserModifier } from './modifiers.ts';
import styles from './tabs.module.css';

interface TabListProps<Id extends string | number> {
  readonly label: string;
  /** The prefix of the element IDs that link each tab to its panel. See `tabPanelProps`. */
  readonly group: string;
  readonly tabs: readonly { readonly id: Id; readonly title: string }[];
  readonly selected: Id | null;
  /** False while something else stands in for the selected tab's panel. */
  readonly hasPanel?: boolean;
  readonly orientation?: 'horizontal' | 'vertical';
  onSelect(id: NoInfer<Id>): void;
  /** Called when the user activates the selected tab again, for panels that can be closed. */
  onReselect?(): void;
}

/**
 * Returns the attributes of a tab's panel. Radix's `Tabs.Content` needs a root around both the list
 * and the panel, but they can be in different regions of the page.
 */
export const tabPanelProps = (group: string, id: string | number) => ({
  role: 'tabpanel',
  id: `${group}-${id}-panel`,
  'aria-labelledby': `${group}-${id}-tab`,
});

/** A list of tabs with one tab stop, in which the arrow keys select a tab. */
export function TabList<Id extends string | number>(props: TabListProps<Id>) {
  const { label, group, tabs, selected, orientation = 'horizontal', onSelect, onReselect } = props;
  const list = useRef<HTMLDivElement>(null);
  const isUsingKeys = useRef(false);
  useEffect(() => {
    if (selected === null) return;
    // Measure in the next animation frame, when the browser has to lay out the page anyway.
    const request = requestAnimationFrame(() => list.current && revealSelectedTab(list.current));
    return () => cancelAnimationFrame(request);
  }, [selected]);
  return (
    <Tabs.Root
      asChild
      value={String(selected)}
      orientation={orientation}
      // Automatic activation would also select a tab when focus merely returns to it from a dialog,
      // or passes through a list whose panels are closed.
      activationMode="manual"
    >
      <Tabs.List ref={list} aria-label={label} className={styles['list']}>
        {tabs.map(({ id, title }) => {
          const isSelected = id === selected;
          const panel = tabPanelProps(group, id);
          return (
            <Tabs.Trigger
              key={id}
              value={String(id)}
              id={panel['aria-labelledby']}
              aria-controls={isSelected && props.hasPanel !== false ? panel.id : undefined}
              tabIndex={isSelected ? 0 : -1}
              className={styles['tab']}
              onClick={() => (isSelected ? onReselect?.() : onSelect(id))}
              onKeyDown={(event) => {
                isUsingKeys.current = true;
                if (orientation === 'vertical') focusNeighbor(event);
              }}
              onFocus={({ relatedTarget }) => {
                const isFromSibling = relatedTarget?.parentElement === list.current;
                if (isUsingKeys.current && isFromSibling && !isSelected) onSelect(id);
              }}
              onMouseDownCapture={(event) => {
                isUsingKeys.current = false;
                // Radix would focus the tab from script, which shows the keyboard's focus ring.
                event.stopPropagation();
              }}
            >
              {title}
            </Tabs.Trigger>
          );
        })}
      </Tabs.List>
    </Tabs.Root>
  );
}

/** Lets Left and Right Arrow work in a vertical list, where Radix handles only Up and Down. */
function focusNeighbor(event: KeyboardEvent<HTMLElement>): void {
  const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  if (step === undefined || hasBrowserModifier(event)) return;
  const tabs = [...(event.currentTarget.parentElement?.querySelectorAll('button') ?? [])];
  const index = tabs.findIndex((tab) => tab.id === event.currentTarget.id);
  tabs.at((index + step) % tabs.length)?.focus();
  event.preventDefault();
}

/** Scrolls only the tab list, not its ancestors. */
function revealSelectedTab(list: HTMLElement): void {
  const tabRect = list.querySelector('[aria-selected=true]')?.getBoundingClientRect();
  if (!tabRect) return;
  const listRect = list.getBoundingClientRect();
  const overflowPx = Math.max(0, tabRect.right - listRect.right);
  list.scrollLeft += tabRect.left < listRect.left ? tabRect.left - listRect.left : overflowPx;
}
