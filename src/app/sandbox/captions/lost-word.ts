import { writtenWords } from '../../../scenario/acts/written-words.ts';
import { isDataLoss } from '../../../status/cluster/condition.ts';
import { quoteWord } from '../../../text/word.ts';
import type { RunPlayer } from '../../run/run-player.ts';
import type { CaptionContext } from './caption-parts.ts';
import type { Aside } from './choose-caption.ts';

/** Names the reader's word if it was in a lost commit, and otherwise the last word that was lost. */
export function lostWordAside(
  player: RunPlayer,
  { interventions, diagnosis }: CaptionContext,
): Aside | null {
  if (!diagnosis.conditions.some(isDataLoss)) return null;
  const rows = player
    .inspect((world) => player.writes().lostCommits.rows(world))
    .filter(({ deleted }) => !deleted);
  const own = writtenWords(interventions).findLast(({ id, word }) =>
    rows.some(({ key, values }) => key === id && values.includes(word)),
  );
  const word = own?.word ?? rows.at(-1)?.values.find((value) => typeof value === 'string');
  if (!word) return null;
  const loss = own ? `Your word ${quoteWord(word)}` : `The write of ${quoteWord(word)}`;
  return { text: `${loss} is gone.`, continues: ['commits-lost', 'beyond-repair'] };
}
