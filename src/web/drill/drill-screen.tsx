/**
 * The screen at `#q=drill`. It shows the report if the player's run has a deployment, and otherwise
 * the import form. Every step is therefore a link, which gives Share, the Back button and the
 * workbench the anonymous cluster. The user's names stay in memory, in `reports` and `inbox.ts`.
 */

import {
  type MouseEvent,
  useCallback,
  useLayoutEffect,
  useRef,
  useState,
  useSyncExternalStore,
} from 'react';
import type { AppServices } from '../../app/app.ts';
import { Footer, Stage } from '../frame/screen.tsx';
import { OperationsFrame } from '../incidents/operations-frame.tsx';
import { usePage } from '../kit/hooks/page.ts';
import styles from './drill.module.css';
import { ImportFooter, ImportForm } from './import-form.tsx';
import { receiveInputs, sendToDrill } from './inbox.ts';
import { Report, ReportList } from './report.ts';
import { ReportFooter, ReportView } from './report-view.tsx';

const reports = new ReportList();
/** The URL of the Watch link that the user followed, which gets the focus back. */
let watchedUrl: string | undefined;

function rememberWatchLink({ target }: MouseEvent): void {
  if (target instanceof Element) watchedUrl = target.closest<HTMLAnchorElement>('td a')?.href;
}

function findReport({ player, questions, store }: AppServices): Report | null {
  const { lesson, sliderSteps } = store.getState();
  if (lesson !== 'drill' || questions.question !== null) return null;
  const topology = player.run().scenario.config.deployment?.instances;
  return topology ? reports.find(topology, sliderSteps) : null;
}

/** Takes the files and text that are dropped or pasted anywhere. Returns true during a drag. */
function useDropAndPaste(hasReport: boolean): boolean {
  const page = usePage();
  const [isDragging, setDragging] = useState(false);
  useLayoutEffect(() => {
    const take = (event: Event, data: DataTransfer | null): void => {
      event.preventDefault();
      event.stopPropagation();
      const inputs = data?.files.length ? [...data.files] : [data?.getData('text') ?? ''];
      void (hasReport ? sendToDrill(page, inputs) : receiveInputs(page.store, inputs));
    };
    const onDrag = (event: DragEvent): void => {
      // On the report, dragged text is more likely one of its own links or names.
      if (hasReport && !event.dataTransfer?.types.includes('Files')) return;
      setDragging(event.type === 'dragover');
      if (event.type === 'drop') take(event, event.dataTransfer);
      else event.preventDefault();
    };
    const onPaste = (event: ClipboardEvent): void => {
      if (event.target instanceof Element && event.target.closest('[role=dialog]')) return;
      take(event, event.clipboardData);
    };
    const abort = new AbortController();
    // These listeners capture, so that they run before the app's own handlers for files and text.
    const options = { capture: true, signal: abort.signal };
    for (const type of ['dragover', 'dragleave', 'drop'] as const)
      addEventListener(type, onDrag, options);
    addEventListener('paste', onPaste, options);
    return () => abort.abort();
  }, [page, hasReport]);
  return isDragging;
}

/** Returns a ref for the main area, and focuses its headline whenever `report` changes. */
function useContentFocus(report: Report | null) {
  const main = useRef<HTMLElement>(null);
  const previous = useRef(report);
  useLayoutEffect(() => {
    const stage = main.current;
    if (!stage) return;
    const focusHeadline = () => stage.querySelector('h2')?.focus({ preventScroll: true });
    stage.parentElement?.scrollTo(0, 0);
    if (previous.current !== report) focusHeadline();
    previous.current = report;
    // The shell is about to focus the main area. The last Watch link or the headline is more useful.
    queueMicrotask(() => {
      if (document.activeElement !== stage) return;
      const link = [...stage.querySelectorAll('a')].find(({ href }) => href === watchedUrl);
      if (link) link.focus();
      else focusHeadline();
    });
  }, [report]);
  return main;
}

export function DrillScreen() {
  const page = usePage();
  const subscribe = useCallback((notify: () => void) => page.questions.subscribe(notify), [page]);
  const report = useSyncExternalStore(subscribe, () => findReport(page.app));
  const isDragging = useDropAndPaste(report !== null);
  const main = useContentFocus(report);
  const open = (next: Report): void => {
    reports.add(next);
    page.links.open(next.link);
  };
  return (
    <OperationsFrame
      place={{ section: 'Incidents', title: 'Failover drill' }}
      className={styles['drill']}
      data-dragging={isDragging || undefined}
    >
      <Stage ref={main} data-initial-focus onClick={rememberWatchLink}>
        {report ? <ReportView key={report.link} report={report} onOpen={open} /> : <ImportForm />}
      </Stage>
      <Footer>
        {report ? (
          <ReportFooter report={report} onOpen={open} />
        ) : (
          <ImportFooter onRun={(cluster) => open(new Report(cluster))} />
        )}
      </Footer>
    </OperationsFrame>
  );
}
