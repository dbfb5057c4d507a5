import { useEffect, useSyncExternalStore } from 'react';
import { isSaveDataOn } from '../../app/browser/save-data.ts';
import { isOpening } from '../../app/run/opened-after-acts.ts';
import type { LessonName } from '../../lessons/names.ts';
import { usePage } from '../kit/hooks/page.ts';

/** Lets the current question finish loading before the next one is fetched. */
const PRELOAD_DELAY_MS = 1_000;

/** Fetches the question after `name`, so that it opens without waiting. */
export function usePreloadNext(name: LessonName): void {
  const { questions, store, player } = usePage();
  const isOpen = useSyncExternalStore(player.subscribe, () => !isOpening(player));
  useEffect(() => {
    const next = name === store.getState().lesson && questions.adjacent(1);
    if (!next || !isOpen || isSaveDataOn()) return;
    const timer = setTimeout(() => void questions.preload(next), PRELOAD_DELAY_MS);
    return () => clearTimeout(timer);
  }, [name, questions, store, isOpen]);
}
