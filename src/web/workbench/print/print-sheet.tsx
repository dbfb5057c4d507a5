import { useEffect, useState } from 'react';
import { createPortal, flushSync } from 'react-dom';
import { usePage } from '../hooks/page.ts';
import { capturePrintContent, type PrintContent } from './print-content.ts';
import { PrintSections } from './print-sections.tsx';
import styles from './print-sheet.module.css';
import { resolvePrintSheetReady } from './sheet-ready.ts';

/** What is printed in place of the page: the moment as a document. There only while the browser prints. */
export function PrintSheet() {
  const page = usePage();
  const [content, setContent] = useState<PrintContent | null>(null);
  useEffect(() => {
    // The browser prints what is there when this event is over.
    const before = (): void => {
      const { isLanding, question } = page.store.getState();
      // That card is made for paper itself.
      if (isLanding && question === 'answers') return;
      page.player.pause();
      const snapshot = capturePrintContent(page);
      flushSync(() => setContent(snapshot));
    };
    const after = (): void => setContent(null);
    addEventListener('beforeprint', before);
    addEventListener('afterprint', after);
    resolvePrintSheetReady(true);
    return () => {
      removeEventListener('beforeprint', before);
      removeEventListener('afterprint', after);
    };
  }, [page]);
  if (!content) return null;
  return createPortal(
    <article className={styles['sheet']} aria-label="Printed sheet">
      <PrintSections {...content} />
    </article>,
    document.body,
  );
}
