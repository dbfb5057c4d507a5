import { isRecord } from '../../scenario/plain.ts';
import { type Commands, handleEmbedRequest } from './commands.ts';
import { type EmbedNews, type EmbedResponse, MESSAGES_VERSION } from './messages.ts';

/**
 * Only the window that has this page in it is told anything, and only under the address it has; some browsers do not
 * say that address, and a page that is opened as a file has none, whatever is said of it.
 */
function toParent(message: object): void {
  const origin = location.ancestorOrigins?.[0] ?? '';
  parent.postMessage(
    { redoscope: MESSAGES_VERSION, ...message },
    origin.startsWith('http') ? origin : '*',
  );
}

export const emitEmbedEvent = <T extends keyof EmbedNews>(type: T, payload: EmbedNews[T]): void =>
  toParent({ type, ...payload });

/** Does what the page around this one asks for, and nobody else. `commands`: or why there are none. */
export function listen(commands: Commands | string): void {
  addEventListener('message', async ({ source, data }) => {
    if (source !== parent || parent === window || !isRecord(data) || !('redoscope' in data)) return;
    const respond = (came: EmbedResponse): void =>
      toParent({ type: 'answer', id: data['id'], ...came });
    try {
      respond({ says: await handleEmbedRequest(data, commands) });
    } catch (error) {
      respond({ problem: error instanceof Error ? error.message : String(error) });
    }
  });
}

const TURNING = /^(?:Arrow\w+|Page(?:Up|Down)|Home|End|Escape| )$/;

/** After one click a frame has all keys: a slide deck around it would stand still. */
export function passKeysOn(): void {
  addEventListener('keydown', (event) => {
    const { key, code, keyCode, shiftKey, altKey, ctrlKey, metaKey, target } = event;
    const isSlid = target instanceof HTMLInputElement && /^(?:Arrow|Home|End)/.test(key);
    const isPressed = key === ' ' && target instanceof HTMLButtonElement;
    const isUsed = event.defaultPrevented || isSlid || isPressed || altKey || ctrlKey || metaKey;
    if (parent !== window && !isUsed && TURNING.test(key))
      emitEmbedEvent('key', { key, code, keyCode, shiftKey });
  });
}
