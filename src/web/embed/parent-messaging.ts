import { isRecord } from '../../scenario/json-values.ts';
import { type EmbedCommands, handleEmbedRequest } from './commands.ts';
import { EMBED_PROTOCOL_VERSION, type EmbedEvents, type EmbedResponse } from './messages.ts';

/**
 * Only the window that has this page in it is told anything, and only under the address it has; some browsers do not
 * say that address, and a page that is opened as a file has none, whatever is said of it.
 */
function postToParent(message: object): void {
  const origin = location.ancestorOrigins?.[0] ?? '';
  parent.postMessage(
    { redoscope: EMBED_PROTOCOL_VERSION, ...message },
    origin.startsWith('http') ? origin : '*',
  );
}

export const emitEmbedEvent = <T extends keyof EmbedEvents>(
  type: T,
  payload: EmbedEvents[T],
): void => postToParent({ type, ...payload });

/** Does what the page around this one asks for, and nobody else. `commands`: or why there are none. */
export function listenForEmbedRequests(commands: EmbedCommands | string): void {
  addEventListener('message', async ({ source, data }) => {
    if (source !== parent || parent === window || !isRecord(data) || !('redoscope' in data)) return;
    const respond = (response: EmbedResponse): void =>
      postToParent({ type: 'answer', id: data['id'], ...response });
    try {
      respond({ says: await handleEmbedRequest(data, commands) });
    } catch (error) {
      respond({ problem: error instanceof Error ? error.message : String(error) });
    }
  });
}

const NAVIGATION_KEYS = /^(?:Arrow\w+|Page(?:Up|Down)|Home|End|Escape| )$/;

/** After one click a frame has all keys: a slide deck around it would stand still. */
export function forwardKeysToParent(): void {
  addEventListener('keydown', (event) => {
    const { key, code, keyCode, shiftKey, altKey, ctrlKey, metaKey, target } = event;
    const isSliderKey = target instanceof HTMLInputElement && /^(?:Arrow|Home|End)/.test(key);
    const isButtonKey = key === ' ' && target instanceof HTMLButtonElement;
    const isHandled =
      event.defaultPrevented || isSliderKey || isButtonKey || altKey || ctrlKey || metaKey;
    if (parent !== window && !isHandled && NAVIGATION_KEYS.test(key))
      emitEmbedEvent('key', { key, code, keyCode, shiftKey });
  });
}
