import type { AppServices } from '../../app/app.ts';

/** Matches text that starts with a link to any copy of the app, or with such a link's fragment. */
const LINK_PATTERN = /^\s*[^\s#]{0,2000}#(v\d+\.|(q|ch|tour)=)/;

/** Opens a link that is pasted on the page or into Search. Only its fragment is used. */
export function listenForPastedLinks({ links, store }: AppServices): void {
  const onPaste = (event: ClipboardEvent): void => {
    const { target, clipboardData } = event;
    const text = clipboardData?.getData('text') ?? '';
    const isTyping = target instanceof Element && target.matches(':read-write:not([cmdk-input])');
    if (isTyping || !LINK_PATTERN.test(text)) return;
    event.preventDefault();
    // The log and the drill would try to read the link as their own input.
    event.stopImmediatePropagation();
    store.getState().openDialog(null);
    links.open(text);
  };
  addEventListener('paste', onPaste, { capture: true });
}
