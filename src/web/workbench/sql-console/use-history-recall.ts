import { type KeyboardEvent, useRef } from 'react';
import type { SqlSession } from '../../../app/store/app-store.ts';

/**
 * Lets the up and down arrow keys step through earlier statements, while preserving the unsent
 * draft.
 */
export function useHistoryRecall(
  { history, draft }: SqlSession,
  onChange: (draft: string) => void,
) {
  const at = useRef<number | null>(null);
  const unsent = useRef('');

  const show = (index: number): void => {
    if (at.current === null) unsent.current = draft;
    at.current = index < history.length ? index : null;
    onChange(history[index]?.text ?? unsent.current);
  };
  const move = ({ key, currentTarget }: KeyboardEvent<HTMLTextAreaElement>): boolean => {
    const { selectionStart, selectionEnd } = currentTarget;
    const oneLine = !draft.includes('\n');
    const current = at.current ?? history.length;
    if (key === 'ArrowUp' && current > 0 && (oneLine || selectionEnd === 0)) show(current - 1);
    else if (
      key === 'ArrowDown' &&
      at.current !== null &&
      (oneLine || selectionStart === draft.length)
    )
      show(current + 1);
    else return false;
    return true;
  };
  return { move, reset: () => (at.current = null) };
}
