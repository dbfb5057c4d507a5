/** Shortens the lines of a list, so that a burst of actions says each sentence once. */
import type { AccountEntry } from '../account.ts';
import { isRequest } from '../actions/list-actions.ts';

const sentencesOf = ({ consequence }: AccountEntry): readonly string[] =>
  consequence.split(/(?<=\.) /);

/** Each outage, loss and reply is a fact of its own, even if the words are the same. */
const describesState = ({ action, tone }: AccountEntry): boolean =>
  tone !== 'stopped' && !!action?.interventions.every(({ act }) => !isRequest(act));

/** The last of several actions says what they share. An empty line leaves it all to the next entry. */
export const listLines = (entries: readonly AccountEntry[]): readonly string[] =>
  entries.map((entry, k) => {
    const next = entries[k + 1];
    const shared = next?.action && describesState(entry) ? sentencesOf(next) : [];
    return sentencesOf(entry)
      .filter((sentence) => !shared.includes(sentence))
      .join(' ');
  });
