/** The page's version, as its console tells it. */
export const APP_VERSION = '0.1.0';
