/**
 * Printing. The browser prints a static report of the current simulation state instead of the
 * interactive page. On `beforeprint`, `PrintSheet` pauses the run and takes a snapshot
 * (`print-content.ts`), which `print-sections.tsx` renders: the picture, the write quorums, recent
 * key events and the legend. The print stylesheet hides everything else. `sheet-ready.ts` lets
 * callers wait until this lazily loaded component is mounted.
 */
import { useEffect, useState } from 'react';
import { createPortal, flushSync } from 'react-dom';
import { usePage } from '../../kit/hooks/page.ts';
import { capturePrintContent, type PrintContent } from './print-content.ts';
import { PrintSections } from './print-sections.tsx';
import styles from './print-sheet.module.css';
import { resolvePrintSheetReady } from './sheet-ready.ts';

/**
 * Renders the printout that replaces the page. It is in the DOM only while the browser is printing.
 */
export function PrintSheet() {
  const page = usePage();
  const [content, setContent] = useState<PrintContent | null>(null);
  useEffect(() => {
    // The browser prints the DOM as soon as this handler returns, so the sheet must render
    // synchronously.
    const before = (): void => {
      const { isSimpleView, lesson } = page.store.getState();
      // The landing page's answers card has its own print layout.
      if (isSimpleView && lesson === 'answers') return;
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
