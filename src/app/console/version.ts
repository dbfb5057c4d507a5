/** The page's version, as its console tells it. */
export const PAGE_VERSION = '0.1.0';
