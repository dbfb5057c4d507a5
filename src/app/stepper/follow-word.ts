import type { StoreApi } from 'zustand/vanilla';
import { type WrittenWord, writtenWords } from '../../scenario/acts/written-words.ts';
import type { Run } from '../../scenario/run.ts';
import { cleanWord, DEFAULT_WORD } from '../../text/word.ts';
import type { RunPlayer } from '../run/run-player.ts';

/** A lesson reserves the reader's row first, and may then write to others. An ID of 0 stands for any key. */
const isOnReservedRow = ({ id, statement }: WrittenWord): boolean =>
  id === 0 || statement.where.some((each) => 'value' in each && Number(each.value) === id);

/**
 * A word that arrives with a run, as from a link or a file, becomes the reader's. A word that the
 * previous run already had must not replace one that was typed since, and neither must the default.
 */
export function followWordOfRun(player: RunPlayer, word: StoreApi<string>): void {
  let run: Run | undefined;
  let known: readonly string[] = [];
  const follow = (): void => {
    if (player.run() === run) return;
    run = player.run();
    const words = writtenWords(run.interventions)
      .filter(isOnReservedRow)
      .map((each) => cleanWord(each.word));
    const latest = words.at(-1) ?? DEFAULT_WORD;
    const isNew = latest !== DEFAULT_WORD && !known.includes(latest);
    known = words;
    if (isNew) word.setState(latest);
  };
  follow();
  player.subscribe(follow);
}
