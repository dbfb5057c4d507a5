/**
 * The service worker script. This name and the others in this module have no content hash and must
 * never change, because existing installs and links refer to them by URL.
 */
export const SERVICE_WORKER_FILE = 'sw.js';

/** The script that defines the `<redo-scope>` element, for embedding in third-party pages. */
export const ELEMENT_SCRIPT_FILE = 'redo-scope.js';

/** The self-contained page into which the Share dialog embeds a run. */
export const STANDALONE_PAGE_FILE = 'standalone.html';

/** The same page with the whole app, for lessons, tours and the workbench. */
export const STANDALONE_APP_FILE = 'standalone-app.html';

/**
 * The link preview image for chat apps, captured by `scripts/screenshots/preview.ts`. The app
 * itself never loads it.
 */
export const PREVIEW_IMAGE_FILE = 'preview.png';
