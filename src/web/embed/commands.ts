import { nextTask } from '../../app/clock/next-task.ts';
import {
  type ConsoleCommandDeps,
  createConsoleCommands,
  executeIntervention,
} from '../../app/console/console-api.ts';
import { unwrapOrThrow } from '../../app/console/console-arguments.ts';
import { parseInterventionArg } from '../../app/console/console-runs.ts';
import { quoteValue } from '../../scenario/quote.ts';
import { formatList } from '../../text/format.ts';
import { EMBED_PROTOCOL_VERSION, type EmbedRequests } from './messages.ts';

/** The handler for each type of request. Each resolves to a status message for the response. */
export type EmbedCommands = {
  readonly [Type in keyof EmbedRequests]: (request: EmbedRequests[Type]) => Promise<string>;
};

/** The part of `EmbedNotifier` that the commands use to send events to the parent page. */
interface Notifier {
  readonly ready: Promise<void>;
  announceReady(): void;
  flush(): void;
  caption(): string;
}

/**
 * Creates the handlers for the parent page's requests. Each starts synchronously, so requests take
 * effect in the order in which they arrive. `prepare` is called before a request moves or changes the
 * run, and can throw to refuse it.
 */
export function createEmbedCommands(
  deps: ConsoleCommandDeps,
  notifier: Notifier,
  prepare = (): void => {},
): EmbedCommands {
  const { player } = deps;
  const { seek, play, pause } = createConsoleCommands(deps);
  /**
   * Sends pending events first, so that the parent page receives a request's effects before its
   * response.
   */
  const flushAndGetCaption = (): string => {
    notifier.flush();
    return notifier.caption();
  };
  return {
    seek: async ({ at }) => {
      prepare();
      return seek(at as number).then(flushAndGetCaption);
    },
    play: async ({ rateUs }) => {
      prepare();
      return play(rateUs as number | undefined).then(flushAndGetCaption);
    },
    pause: () => pause().then(flushAndGetCaption),
    intervene: async ({ act, at }) => {
      prepare();
      const parsed = parseInterventionArg(
        at === undefined ? act : { act, at },
        player.run(),
        player.position(),
      );
      const run = player.run();
      const message = await executeIntervention(deps, unwrapOrThrow(parsed));
      await nextTask();
      if (player.run() === run && player.isAtActLimit()) throw new Error(message);
      notifier.flush();
      return message;
    },
    ready: () => notifier.ready.then(() => notifier.announceReady()).then(flushAndGetCaption),
  };
}

/**
 * Validates and executes a request from the parent page. If the run failed to load, `commands` is
 * the error message, and every request is rejected with it.
 */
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
  // The cast is safe because each command validates its own arguments.
  return commands[type as 'pause'](request);
}
