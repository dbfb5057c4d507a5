import { useEffect, useRef, useState } from 'react';
import { useAppState, usePage } from '../kit/hooks/page.ts';
import { headlineOnScreen } from './headline.ts';
import type { ScreenModule } from './screen-modules.ts';

/** A new screen first moves the focus, which would interrupt the announcement. */
const DELAY_MS = 150;
/** The text is then removed, so that a reader who explores the page finds no outdated headline. */
const LIFETIME_MS = 2_000;

/** The other screens move the focus to their headline, or have none of their own. */
const ANNOUNCED: readonly (ScreenModule | null)[] = ['first', 'question', 'chapter', 'log'];

/**
 * A headline is a live region, so a screen reader announces its changes, but not the text with which
 * it appears. This region outlasts the screens, and announces that text. `module` is null during a load.
 */
export function HeadlineAnnouncer({ module }: { readonly module: ScreenModule | null }) {
  const page = usePage();
  const shown = useAppState(({ course }) => course === null) ? module : null;
  // The sandbox appears long before this region, and an embed must not interrupt its host page.
  const isSilentStart = useRef(shown === 'first' || page.EmbedHeader !== undefined);
  const initial = useRef(shown);
  const [text, setText] = useState('');
  useEffect(() => {
    isSilentStart.current &&= shown === initial.current;
    // A tour announces its own moments.
    const tour = page.links.tours.state.getState();
    const isTouring = tour !== null && tour.phase !== 'exploring';
    if (isSilentStart.current || isTouring || !ANNOUNCED.includes(shown)) return;
    const timers = [
      setTimeout(() => setText(headlineOnScreen(page)), DELAY_MS),
      setTimeout(() => setText(''), LIFETIME_MS),
    ];
    return () => {
      for (const timer of timers) clearTimeout(timer);
      setText('');
    };
  }, [shown, page]);
  return (
    <p className="visually-hidden" aria-live="polite">
      {text}
    </p>
  );
}
