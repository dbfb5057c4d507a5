import { zipSync } from 'fflate';
import { VIEW_TABS, type ViewTab } from '../../../app/store/views.ts';
import type { Theme } from '../../../graphics/scene/theme/palettes.ts';
import type { PageServices } from '../../kit/hooks/page.ts';
import { captureCurrentPicture, type ExportedPicture } from './picture.ts';
import type { ReportProgress } from './use-export-task.tsx';

/** How long to wait for a view to load its code and render before treating it as empty. */
const VIEW_TIMEOUT_MS = 5_000;
/**
 * A longer timeout for a view that is still computing. The Compare view may have to simulate the
 * other system up to the current time.
 */
const LOADING_VIEW_TIMEOUT_MS = 30_000;
const POLL_INTERVAL_MS = 30;

export interface ViewsExportOptions {
  readonly theme: Theme;
  readonly transparent: boolean;
  /** Returns the link to the view on screen, or null to leave it out. */
  link(): string | null;
}

/** Encodes an image as the contents of a file. */
export type PictureEncoder = (picture: ExportedPicture) => Promise<Blob>;

/**
 * Exports an image of every view as a ZIP archive. A view can be captured only while it is
 * displayed, so this switches to each in turn and then restores the original view, without updating
 * the URL.
 */
export async function exportAllViews(
  page: PageServices,
  options: ViewsExportOptions,
  extension: string,
  encode: PictureEncoder,
  report: ReportProgress,
) {
  const { store, links } = page;
  const { hidesTools, tab, asTable, setHidesTools, setTab, setAsTable } = store.getState();
  const release = links.suspendUrlUpdates();
  const files: Record<string, Uint8Array<ArrayBuffer>> = {};
  /** The titles of the views that drew no picture in time. */
  const missing: string[] = [];
  let last = tab;
  try {
    setHidesTools(false);
    setAsTable(false);
    for (const [i, { id, title }] of VIEW_TABS.entries()) {
      const reportView = () => report(i / VIEW_TABS.length);
      await reportView();
      last = id;
      setTab(id);
      await waitForView(page, id, options.theme, reportView);
      const picture = captureCurrentPicture(page, { ...options, link: options.link() });
      if (picture)
        files[`${i + 1}-${id}.${extension}`] = new Uint8Array(
          await (await encode(picture)).arrayBuffer(),
        );
      else missing.push(title);
    }
  } finally {
    // Do not restore the original view if the user has switched views during the export.
    if (store.getState().tab === last) {
      setTab(tab);
      setAsTable(asTable);
      setHidesTools(hidesTools);
    }
    release();
  }
  // PNG is already compressed, while SVG is text and compresses well.
  const level = extension === 'svg' ? 6 : 0;
  return { zip: new Blob([zipSync(files, { level })], { type: 'application/zip' }), missing };
}

/** Waits until the view has rendered the current moment, or until the timeout expires. */
async function waitForView(
  { viewExports, frames }: PageServices,
  view: ViewTab,
  theme: Theme,
  report: () => Promise<void>,
): Promise<void> {
  const startMs = frames.now();
  const hasPicture = (): boolean =>
    viewExports.isReady(view) && viewExports.snapshot(theme) !== null;
  while (!hasPicture()) {
    const waitedMs = frames.now() - startMs;
    const isLoading = viewExports.isRegistered(view) && !viewExports.isReady(view);
    if (waitedMs > (isLoading ? LOADING_VIEW_TIMEOUT_MS : VIEW_TIMEOUT_MS)) return;
    await new Promise<void>((resolve) => frames.after(POLL_INTERVAL_MS, resolve));
    await report();
  }
}
