import { isRecord } from '../../base/json-values.ts';
import { setFrameScale } from '../../graphics/host/pixel-ratio.ts';
import { type EmbedCommands, handleEmbedRequest } from './commands.ts';
import { EMBED_PROTOCOL_VERSION, type EmbedEvents, type EmbedResponse } from './messages.ts';

/**
 * Posts a message to the parent window, restricted to the parent's origin where possible. Some
 * browsers do not expose that origin, and a page opened from a file has none, so those cases use
 * `*`.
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

/** A slide on a 4K screen is enlarged about four times. A larger canvas would only cost memory. */
const MAX_SCALE = 4;

/** A picture that is shown smaller keeps its size, because it is sharp anyway. */
const clampScale = (scale: unknown): number =>
  typeof scale === 'number' && scale > 1 ? Math.min(scale, MAX_SCALE) : 1;

/**
 * Executes requests from the parent window and ignores all other senders. If the run failed to
 * load, `commands` is the error message to respond with.
 */
export function listenForEmbedRequests(commands: EmbedCommands | string): void {
  addEventListener('message', async ({ source, data }) => {
    if (source !== parent || parent === window || !isRecord(data) || !('redoscope' in data)) return;
    if (data['type'] === 'scale') return setFrameScale(clampScale(data['scale']));
    const respond = (response: EmbedResponse): void =>
      postToParent({ type: 'answer', id: data['id'], ...response });
    try {
      respond({ says: await handleEmbedRequest(data, commands) });
    } catch (error) {
      respond({ problem: error instanceof Error ? error.message : String(error) });
    }
  });
}
