/** Cuts a picture's text so that a value keeps the part that the reader's write has changed. */
import { createMemo } from '../../../../base/memoize.ts';
import { skipToChange, type ValueChange } from '../../../../text/changed-part.ts';
import { type Truncate, truncateToWidth } from '../../drawing/pen.ts';

export const truncateAround =
  (change: ValueChange | undefined): Truncate =>
  (text, font, maxWidth, measure) => {
    const fits = (each: string) => measure(each, font) <= maxWidth;
    return truncateToWidth(skipToChange(text, change, fits), font, maxWidth, measure);
  };

/** Returns the same function while the change is the same, so that cached parts stay valid. */
export function createTruncator(): (change: ValueChange | undefined) => Truncate {
  const memo = createMemo<Truncate>();
  return (change) => memo([change?.before, change?.after], () => truncateAround(change));
}
