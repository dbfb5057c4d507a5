import { sort } from 'd3-array';
import { useMemo } from 'react';
import { createFilterPredicate, searchTextOf } from '../../../app/feeds/filter-match.ts';
import type { EventListRow } from '../../../app/store/app-store.ts';
import { findWordEvents } from '../../../app/tracing/word-events.ts';
import { quoteWord } from '../../../text/word.ts';
import { useAppState, usePage, useRunSummary } from '../../kit/hooks/page.ts';
import { useTimeSlicedTask } from '../../kit/hooks/use-sliced-task.ts';

/** Shows why a row matches, if its own sentence does not. */
const withWord = (row: EventListRow, word: string): EventListRow =>
  row.sentence.includes(word)
    ? row
    : { ...row, sentence: `${row.sentence} (your ${quoteWord(word)})` };

/**
 * Returns the filtered rows around the playhead, merged with those of any write of the word that the
 * filter names. The component must mount again when the filter's text changes.
 */
export function useEventRows(): readonly EventListRow[] {
  const { player, store } = usePage();
  const nearby = useRunSummary(({ eventRows }) => eventRows);
  const filter = useAppState((state) => state.filter);
  const found = useTimeSlicedTask({ read: () => findWordEvents(player, searchTextOf(filter)) });
  return useMemo(() => {
    if (!found?.length) return nearby;
    const { summary, selection, followedTxn } = store.getState();
    const context = { selection, followedTxn, placement: player.run().scenario.config };
    const ofWord = found
      .flatMap(({ event, notes, word }) =>
        // An event's rows end with one for each note.
        notes
          .flatMap(
            (note) =>
              summary.rowsOf(event).at(event.notes.indexOf(note) - event.notes.length) ?? [],
          )
          .map((row) => withWord(row, word)),
      )
      .filter(createFilterPredicate({ ...filter, text: '' }, context))
      .map((row) => (row.count > player.count() ? { ...row, future: true } : row));
    const unique = new Map([...ofWord, ...nearby].map((row) => [row.key, row]));
    return sort(
      unique.values(),
      ({ count }) => count,
      ({ key }) => Number(key.split('.')[1]),
    );
  }, [found, nearby, filter, player, store]);
}
