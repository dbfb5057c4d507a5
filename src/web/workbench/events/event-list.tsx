import { ArrowDownToLine } from 'lucide-react';
import { useCallback, useDeferredValue, useLayoutEffect, useRef, useState } from 'react';
import type { EventListRow } from '../../../app/store/app-store.ts';
import { Button } from '../../kit/button.tsx';
import { useRunSummary } from '../../kit/hooks/page.ts';
import { hasBrowserModifier } from '../../kit/modifiers.ts';
import { EventListItem } from './event-row.tsx';
import styles from './events.module.css';

/**
 * Lists events in time order, with the current event in bold. The list stays cheap to render
 * because it receives only a window of rows around the current event, and offscreen rows skip
 * layout.
 */
export function EventList({ rows }: { readonly rows: readonly EventListRow[] }) {
  // A seek replaces every row. Defer that render so that it does not delay the diagram and the
  // clock.
  const events = useDeferredValue(rows);
  const clipped = useRunSummary((summary) => summary.eventRowsClipped);
  const scroller = useRef<HTMLDivElement>(null);
  const [open, setOpen] = useState<string | null>(null);
  const currentKey = events.findLast((event) => !event.future)?.key ?? '';
  // Suspend auto-scroll while a row is expanded, so that the user can read its details.
  const { isScrolledAway, checkScroll, resume } = useAutoScroll(
    scroller,
    currentKey,
    open !== null,
  );
  const [focusedKey, setFocusedKey] = useState<string | null>(null);
  // Tab returns to the last focused row if it is still listed, and otherwise to the current row.
  const tabStopKey = events.some(({ key }) => key === focusedKey) ? focusedKey : currentKey;
  const toggle = useCallback((key: string) => setOpen((old) => (old === key ? null : key)), []);

  return (
    <div className={styles['list']}>
      <div
        ref={scroller}
        className={styles['scroller']}
        tabIndex={0}
        role="group"
        aria-label="Event list"
        onWheel={checkScroll}
        onTouchMove={checkScroll}
        onKeyUp={checkScroll}
        onKeyDown={moveRowFocus}
        onFocus={({ target }) => setFocusedKey(target.closest('li')?.dataset['key'] ?? null)}
      >
        <ol>
          {clipped ? (
            <li className={styles['older']}>
              Older events are listed only if they changed the cluster.
            </li>
          ) : null}
          {events.map((event) => (
            <EventListItem
              key={event.key}
              event={event}
              current={event.key === currentKey}
              open={open === event.key}
              isTabStop={event.key === tabStopKey}
              onToggle={toggle}
            />
          ))}
        </ol>
      </div>
      {isScrolledAway ? (
        <Button className={styles['resume']} icon={ArrowDownToLine} onClick={resume}>
          Jump to current event
        </Button>
      ) : null}
    </div>
  );
}

function moveRowFocus(event: React.KeyboardEvent<HTMLElement>): void {
  const { target, currentTarget, key } = event;
  if (!(target instanceof HTMLButtonElement) || hasBrowserModifier(event)) return;
  const row = target.closest('li');
  if (!row) return;
  const buttonIndex = [...row.querySelectorAll('button')].indexOf(target);
  const rows = [...currentTarget.querySelectorAll<HTMLElement>('li[data-key]')];
  const at = rows.indexOf(row);
  const targetIndex = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: rows.length - 1 }[key];
  const next = rows[targetIndex ?? -1]?.querySelectorAll('button')[buttonIndex];
  if (!next || buttonIndex > 1) return;
  event.preventDefault();
  next.focus();
}

/** The height of the fade at the top of the list. Auto-scroll keeps the current row below it. */
const FADE_PX = 40;

/**
 * Keeps the current row in view. Stops when the user scrolls away from the row, and resumes when
 * they scroll back.
 */
function useAutoScroll(
  scroller: React.RefObject<HTMLElement | null>,
  currentKey: string,
  isPaused: boolean,
) {
  const [isScrolledAway, setScrolledAway] = useState(false);
  const currentRow = (): Element | null | undefined =>
    scroller.current?.querySelector('[data-now]');

  // biome-ignore lint/correctness/useExhaustiveDependencies: `currentKey` must trigger the effect, because it identifies the row to scroll to.
  useLayoutEffect(() => {
    const box = scroller.current;
    const list = box?.firstElementChild;
    if (!box || !list || isScrolledAway || isPaused) return;
    const scrollToCurrent = (): void => {
      const row = currentRow();
      if (!row) return;
      const { top, bottom } = row.getBoundingClientRect();
      const frame = box.getBoundingClientRect();
      const overflowBelow = bottom - frame.bottom;
      const overflowAbove = frame.top + FADE_PX - top;
      if (overflowBelow > 0) box.scrollTop += overflowBelow;
      else if (overflowAbove > 0) box.scrollTop -= overflowAbove;
    };
    // Measure in the next animation frame, when the browser has to lay out the page anyway.
    const request = requestAnimationFrame(scrollToCurrent);
    // Offscreen rows have an estimated height. Their real height applies once they are visible,
    // which moves the current row.
    const observer = new ResizeObserver(scrollToCurrent);
    observer.observe(list);
    return () => {
      cancelAnimationFrame(request);
      observer.disconnect();
    };
  }, [currentKey, isScrolledAway, isPaused]);

  const checkScroll = (): void => {
    const box = scroller.current?.getBoundingClientRect();
    const row = currentRow()?.getBoundingClientRect();
    if (box && row) setScrolledAway(row.bottom < box.top || row.top > box.bottom);
  };
  return { isScrolledAway, checkScroll, resume: () => setScrolledAway(false) };
}
