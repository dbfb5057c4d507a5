import { useEffect, useEffectEvent, useState } from 'react';
import { browserUrl } from '../../../app/url/browser-url.ts';
import { formatShortcut } from '../key-press.ts';

const COPIED_NOTICE_MS = 3_000;

export const BLOCKED_TEXT = `The browser blocked clipboard access. Press ${formatShortcut('Ctrl+C')} to copy the selected text.`;

/** Copies text. If the browser denies access, calls `select` so that the user can copy it manually. */
export function useClipboard(select: () => void) {
  const [last, setLast] = useState<{ readonly copiedText: string | null }>();
  const onBlocked = useEffectEvent(select);
  useEffect(() => {
    if (last?.copiedText === null) onBlocked();
    if (!last?.copiedText) return;
    const timer = setTimeout(() => setLast(undefined), COPIED_NOTICE_MS);
    return () => clearTimeout(timer);
  }, [last]);
  const copy = async (text: string): Promise<void> =>
    setLast({ copiedText: (await browserUrl.copyToClipboard(text)) ? text : null });
  return { copy, copiedText: last?.copiedText, isBlocked: last?.copiedText === null };
}
