import { zipSync } from 'fflate';
import { VIEW_TABS, type ViewTab } from '../../../app/store/views.ts';
import type { Theme } from '../../../graphics/scene/theme/palettes.ts';
import type { PageServices } from '../hooks/page.ts';
import { captureCurrentPicture, type ExportedPicture } from './picture.ts';

/** A view that has something to show is there by then, its code among it. */
const VIEW_TIMEOUT_MS = 5_000;
/** The other system of a comparison may have a long way to the present moment. */
const LOADING_VIEW_TIMEOUT_MS = 30_000;
const POLL_INTERVAL_MS = 30;

interface ExportOptions {
  readonly theme: Theme;
  readonly transparent: boolean;
}

/** All views at one moment, as one file. */
export interface ViewsArchive {
  readonly zip: Blob;
  /** Views that had nothing to show. */
  readonly missing: readonly string[];
}

/** Makes a file of one picture. */
type PictureEncoder = (picture: ExportedPicture) => Promise<Uint8Array<ArrayBuffer>>;

/**
 * Shows every view in turn, which is the only way to have its picture, and puts one file of each into a ZIP. What
 * was on screen is on screen again afterwards, and the address knows nothing of it. Null when somebody has closed the
 * dialog that asked for them.
 */
export async function exportAllViews(
  page: PageServices,
  options: ExportOptions,
  {
    extension,
    encode,
    onProgress,
  }: { extension: string; encode: PictureEncoder; onProgress(title: string, n: number): void },
): Promise<ViewsArchive | null> {
  const { store, links } = page;
  const { isLanding, tab, asTable, setLanding, setTab, setAsTable } = store.getState();
  const release = links.suspendUrlUpdates();
  const files: Record<string, Uint8Array<ArrayBuffer>> = {};
  const missing: string[] = [];
  let last = tab;
  try {
    setLanding(false);
    setAsTable(false);
    for (const [i, { id, title }] of VIEW_TABS.entries()) {
      if (store.getState().dialog !== 'share') return null;
      onProgress(title, i + 1);
      last = id;
      setTab(id);
      await waitForView(page, id, options.theme);
      const picture = captureCurrentPicture(page, { ...options, link: links.currentLink() });
      if (picture) files[`${i + 1}-${id}.${extension}`] = await encode(picture);
      else missing.push(title);
    }
  } finally {
    // Somebody may have chosen another meanwhile.
    if (store.getState().tab === last) {
      setTab(tab);
      setAsTable(asTable);
      setLanding(isLanding);
    }
    release();
  }
  // Pictures are packed already, and text packs well.
  const level = extension === 'svg' ? 6 : 0;
  return { zip: new Blob([zipSync(files, { level })], { type: 'application/zip' }), missing };
}

/** Waits until a view has its picture of the present moment, or has none to give. */
async function waitForView(
  { viewExports, frames }: PageServices,
  view: ViewTab,
  theme: Theme,
): Promise<void> {
  const startMs = frames.now();
  const hasPicture = (): boolean =>
    viewExports.isReady(view) && viewExports.snapshot({ theme, size: null }) !== null;
  while (!hasPicture()) {
    const waitedMs = frames.now() - startMs;
    const isLoading = viewExports.isRegistered(view) && !viewExports.isReady(view);
    if (waitedMs > (isLoading ? LOADING_VIEW_TIMEOUT_MS : VIEW_TIMEOUT_MS)) return;
    await new Promise<void>((resolve) => frames.after(POLL_INTERVAL_MS, resolve));
  }
}
