import type { AppServices } from '../../app/app.ts';
import { browserUrl } from '../../app/url/browser-url.ts';

/** Pauses, and takes the run out of the address until the print ends, because browsers print it in the margin. */
export function preparePrint({ director, links }: AppServices): void {
  director.pause();
  const { href, hash } = location;
  if (!/^#(v\d|tour=)/.test(hash)) return;
  const resume = links.suspendUrlUpdates();
  history.replaceState(history.state, '', browserUrl.base());
  const restore = (): void => {
    history.replaceState(history.state, '', href);
    resume();
  };
  addEventListener('afterprint', restore, { once: true });
}
