/** The placeholder in `index.html`, kept for whenever a screen's code is still loading. */
export const poster = document.querySelector('.poster') ?? 'Loading…';
