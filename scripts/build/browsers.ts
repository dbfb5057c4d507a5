/**
 * For these targets, the build replaces CSS `light-dark()`. They are older than the supported
 * versions, which `public/theme.js` names, so that a browser without popovers still shows the page.
 */
export const BROWSER_TARGETS = ['chrome111', 'firefox115', 'safari16.4'];
