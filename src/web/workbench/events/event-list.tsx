import { ArrowDownToLine } from 'lucide-react';
import { useCallback, useDeferredValue, useLayoutEffect, useRef, useState } from 'react';
import { useRunSummary } from '../hooks/page.ts';
import { Button } from '../kit/button.tsx';
import { EventRow } from './event-row.tsx';
import styles from './events.module.css';

/**
 * Rows in order of time; the present one is bold. The store hands over only a
 * window of rows around it, and rows out of sight are not laid out, so the list stays small.
 */
export function EventList() {
  // A jump in time changes every row: the picture and the clock do not wait for them.
  const events = useDeferredValue(useRunSummary((summary) => summary.eventRows));
  const clipped = useRunSummary((summary) => summary.eventRowsClipped);
  const scroller = useRef<HTMLDivElement>(null);
  const [open, setOpen] = useState<string | null>(null);
  const currentKey = events.findLast((event) => !event.future)?.key ?? '';
  // Who reads why something happened must not have it scrolled away.
  const { isScrolledAway, checkScroll, resumeAutoScroll } = useAutoScroll(
    scroller,
    currentKey,
    open !== null,
  );
  const [focusedKey, setFocusedKey] = useState<string | null>(null);
  // Who has walked to a row comes back to it, as long as it is there.
  const tabStopKey = events.some(({ key }) => key === focusedKey) ? focusedKey : currentKey;
  const toggle = useCallback((key: string) => setOpen((old) => (old === key ? null : key)), []);

  if (events.length === 0) return null;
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
            <EventRow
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
        <Button className={styles['resume']} icon={ArrowDownToLine} onClick={resumeAutoScroll}>
          Jump to current event
        </Button>
      ) : null}
    </div>
  );
}

/** Arrows, Home and End go from row to row, from one button to the same one of the other. */
function moveRowFocus(event: React.KeyboardEvent<HTMLElement>): void {
  const { target, currentTarget, key } = event;
  if (!(target instanceof HTMLButtonElement)) return;
  const row = target.closest('li');
  if (!row) return;
  const buttonIndex = [...row.querySelectorAll('button')].indexOf(target);
  const rows = [...currentTarget.querySelectorAll<HTMLElement>('li[data-key]')];
  const at = rows.indexOf(row);
  const targetIndex = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: rows.length - 1 }[key];
  const next =
    targetIndex === undefined
      ? undefined
      : rows[targetIndex]?.querySelectorAll('button')[buttonIndex];
  if (!next || buttonIndex > 1) return;
  event.preventDefault();
  next.focus();
}

/** Rows fade out this near to the upper edge: the present one keeps clear of it. */
const FADE_PX = 40;

/** Keeps the present row in sight until somebody scrolls away from it, and again once they come back. */
function useAutoScroll(
  scroller: React.RefObject<HTMLElement | null>,
  currentKey: string,
  isPaused: boolean,
) {
  const [isScrolledAway, setScrolledAway] = useState(false);
  const currentRow = (): Element | null | undefined =>
    scroller.current?.querySelector('[data-now]');

  // biome-ignore lint/correctness/useExhaustiveDependencies: another row is the present one when "now" changes.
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
    // In the frame that shows it, which lays the page out anyway.
    const request = requestAnimationFrame(scrollToCurrent);
    // Rows are as high as guessed until they come into sight, which moves the line again.
    const observer = new ResizeObserver(scrollToCurrent);
    observer.observe(list);
    return () => {
      cancelAnimationFrame(request);
      observer.disconnect();
    };
  }, [currentKey, isScrolledAway, isPaused]);

  const checkScroll = (): void => {
    const [box, row] = [
      scroller.current?.getBoundingClientRect(),
      currentRow()?.getBoundingClientRect(),
    ];
    if (box && row) setScrolledAway(row.bottom < box.top || row.top > box.bottom);
  };
  return { isScrolledAway, checkScroll, resumeAutoScroll: () => setScrolledAway(false) };
}
