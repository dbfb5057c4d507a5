import { createConsoleCommands, executeIntervention } from '../../app/console/console-api.ts';
import { unwrapOrThrow } from '../../app/console/console-arguments.ts';
import { parseInterventionArg } from '../../app/console/console-runs.ts';
import { interventionLimitMessage } from '../../app/run/run-history.ts';
import type { RunPlayer } from '../../app/run/run-player.ts';
import { quoteValue } from '../../scenario/quote.ts';
import { formatList } from '../../text/format.ts';
import { EMBED_PROTOCOL_VERSION, type EmbedRequests } from './messages.ts';

/** Each comes true with a sentence. */
export type EmbedCommands = {
  readonly [Type in keyof EmbedRequests]: (request: EmbedRequests[Type]) => Promise<string>;
};

/** Who tells the page around the run what happens in it. */
interface Notifier {
  readonly ready: Promise<void>;
  announceReady(): void;
  flush(): void;
  caption(): string;
}

/** What can be asked of a run. Each begins at once, so that they are done in the order in which they come. */
export function createEmbedCommands(player: RunPlayer, notifier: Notifier): EmbedCommands {
  const { seek, play, pause } = createConsoleCommands({ player });
  /** What came of a request is told before its answer. */
  const flushAndGetCaption = (): string => {
    notifier.flush();
    return notifier.caption();
  };
  return {
    seek: ({ at }) => seek(at as number).then(flushAndGetCaption),
    play: ({ rateUs }) => play(rateUs as number | undefined).then(flushAndGetCaption),
    pause: () => pause().then(flushAndGetCaption),
    intervene: async ({ act, at }) => {
      const parsed = parseInterventionArg(at === undefined ? act : { act, at }, player.run());
      const message = await executeIntervention(player, unwrapOrThrow(parsed));
      if (message === interventionLimitMessage()) throw new Error(message);
      notifier.flush();
      return message;
    },
    ready: () => notifier.ready.then(() => notifier.announceReady()).then(flushAndGetCaption),
  };
}

/** Does what a message asks for; commands that are a text say why there are none. */
export async function handleEmbedRequest(
  request: { readonly [key: string]: unknown },
  commands: EmbedCommands | string,
): Promise<string> {
  const { redoscope, type } = request;
  if (typeof commands === 'string') throw new Error(commands);
  if (redoscope !== EMBED_PROTOCOL_VERSION)
    throw new Error(`Unsupported message version. Set "redoscope" to ${EMBED_PROTOCOL_VERSION}.`);
  if (typeof type !== 'string' || !Object.hasOwn(commands, type)) {
    const validTypes = formatList(Object.keys(commands), 'disjunction');
    throw new Error(`Unknown request type ${quoteValue(type)}. Use ${validTypes}.`);
  }
  // Each command checks what it is given.
  return commands[type as 'pause'](request);
}
