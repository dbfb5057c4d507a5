import type { RunPlayer } from '../../../app/run/run-player.ts';
import { writtenWords } from '../../../scenario/acts/written-words.ts';
import { quoteWord } from '../../../text/word.ts';
import type { CaptionContext, SandboxCaption } from './caption-parts.ts';

const LOSS_CAPTIONS = ['cluster.commit-lost', 'cluster.destroyed'];

/** Names the reader's word if it was in a lost commit, and otherwise the last word that was lost. */
export function withLostWord(
  caption: SandboxCaption,
  player: RunPlayer,
  { interventions }: Pick<CaptionContext, 'interventions'>,
): SandboxCaption {
  if (!LOSS_CAPTIONS.includes(caption.id)) return caption;
  const rows = player.lostRows().filter(({ deleted }) => !deleted);
  const own = writtenWords(interventions).findLast(({ id, word }) =>
    rows.some(({ key, values }) => key === id && values.includes(word)),
  );
  const word = own?.word ?? rows.at(-1)?.values.find((value) => typeof value === 'string');
  if (!word) return caption;
  const loss = own ? `Your word ${quoteWord(word)}` : `The write of ${quoteWord(word)}`;
  return { ...caption, detail: `${caption.detail} ${loss} is gone.` };
}
