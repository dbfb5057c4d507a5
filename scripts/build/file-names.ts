/** Files whose names are their addresses for ever: what comes later finds them there. */
export const SERVICE_WORKER_FILE = 'sw.js';

/** For other people's pages. */
export const ELEMENT_SCRIPT_FILE = 'redo-scope.js';

/** The page that Share puts a run into. */
export const STANDALONE_PAGE_FILE = 'standalone.html';

/** What chats show with a link to the page, as `scripts/screenshots/preview.ts` takes it. Nobody who is on the page needs it. */
export const PREVIEW_IMAGE_FILE = 'preview.png';
