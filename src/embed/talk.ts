import { PAGE_STATIONS } from '../history/page-tale.ts';
import { WRITE_STATIONS } from '../history/write-tale.ts';
import type { Intervention } from '../protocol/intervention.ts';
import { actDone } from '../scenario/acts/acts.ts';
import { isRecord } from '../scenario/plain.ts';
import { showOutcome } from '../simple/simple-stage.ts';
import { TaleReader } from '../store/reading/tales.ts';
import type { RunPlayer } from '../store/run/run-player.ts';
import { answerTo, commandsFor } from './commands.ts';
import { type EmbedNews, MESSAGES_VERSION, type RequestAnswer } from './messages.ts';

/** While time runs, that is as fast as anybody reads. */
const APART_MS = 100;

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

export const tell = <T extends keyof EmbedNews>(type: T, told: EmbedNews[T]): void =>
  toParent({ type, ...told });

/** Does what the page around this one asks for, and nobody else. `player`: or why there is none. */
export function listen(player: RunPlayer | string): void {
  const commands = typeof player === 'string' ? player : commandsFor(player, showOutcome);
  addEventListener('message', async ({ source, data }) => {
    if (source !== parent || parent === window || !isRecord(data) || !('redoscope' in data)) return;
    const answer = (came: RequestAnswer): void =>
      toParent({ type: 'answer', id: data['id'], ...came });
    try {
      const says = await answerTo(data, commands);
      answer(typeof says === 'string' ? { says } : {});
    } catch (error) {
      answer({ problem: error instanceof Error ? error.message : String(error) });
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
      tell('key', { key, code, keyCode, shiftKey });
  });
}

/** Tells what happens in a run; `says`: the sentence about the moment. */
export class EmbedTeller {
  readonly #player: RunPlayer;
  readonly #tales: TaleReader;
  readonly #says: () => string;
  #acts: readonly Intervention[];
  #told = { at: '', step: '' };
  #toldMs = 0;

  constructor(player: RunPlayer, says: () => string) {
    this.#player = player;
    this.#tales = new TaleReader(player);
    this.#says = says;
    this.#acts = player.run().interventions;
  }

  /** Called whenever the run has moved. */
  refresh(): void {
    this.#tellActs();
    const state = this.#player.state();
    const playing = state === 'playing';
    const nowMs = performance.now();
    if (state !== 'paused' && nowMs - this.#toldMs < APART_MS) return;
    this.#toldMs = nowMs;
    const { write, page } = this.#tales.now();
    this.#tellNew('at', { ...this.#player.position(), playing });
    this.#tellNew('step', {
      says: this.#says(),
      write: WRITE_STATIONS[(write?.passed.length ?? 0) - 1] ?? null,
      page: PAGE_STATIONS[(page?.passed.length ?? 0) - 1] ?? null,
    });
  }

  #tellNew<T extends 'at' | 'step'>(type: T, told: EmbedNews[T]): void {
    const text = JSON.stringify(told);
    if (this.#told[type] === text) return;
    this.#told[type] = text;
    tell(type, told);
  }

  #tellActs(): void {
    const before = this.#acts;
    const now = this.#player.run().interventions;
    if (now === before) return;
    this.#acts = now;
    const [gone, come] = [new Set(before), new Set(now)];
    for (const each of before) if (!come.has(each)) this.#tellAct(each, true);
    for (const each of now) if (!gone.has(each)) this.#tellAct(each, false);
  }

  #tellAct({ at, act }: Intervention, undone: boolean): void {
    const says = actDone(act, at.timeUs, this.#player.writerAt(at));
    tell('act', { at, act, says, undone });
  }
}
