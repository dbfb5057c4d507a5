/** The oldest versions that the README and `public/theme.js` promise, by their Browserslist names. */
export const SUPPORTED_BROWSERS = { chrome: 114, edge: 114, firefox: 125, safari: 17, ios_saf: 17 };

/**
 * For these targets, the build replaces CSS `light-dark()`. They are older than the supported
 * versions, so that a browser without popovers still shows the page.
 */
export const BROWSER_TARGETS = ['chrome111', 'firefox115', 'safari16.4'];
