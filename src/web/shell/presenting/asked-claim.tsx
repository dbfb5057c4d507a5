import { useEffect } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { useAppState } from '../../kit/hooks/page.ts';
import styles from '../../tours/tour-bar.module.css';

/** The misconception that the presenter has chosen under “Questions”, and the lesson that answers it. */
export const askedClaim = createStore<{ readonly text: string; readonly lesson: string } | null>(
  () => null,
);

/** A lesson's step shows the facts but does not name the claim, so this line does. Mount it for one detour. */
export function AskedClaim() {
  const lesson = useAppState((state) => state.lesson);
  const text = useStore(askedClaim, (claim) => (claim?.lesson === lesson ? claim.text : null));
  useEffect(() => () => askedClaim.setState(null), []);
  return (
    <p className={styles['claim']} role="status">
      {text}
    </p>
  );
}
