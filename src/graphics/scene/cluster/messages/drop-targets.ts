import { droppedMessageName } from '../../../../analysis/wording/faults.ts';
import { dropActFor } from '../../../../status/components/droppable.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { expandRect, rectAround } from '../../drawing/geometry.ts';
import type { ClusterTarget } from '../display.ts';
import { magnifyRect } from '../layout/magnify.ts';
import { TOUCH_PX } from '../menus/boxes.ts';
import type { PlacedFlight } from './flights.ts';

const GLYPH_PX = 14;

/** A message, and its bounds in the picture's pixels. */
export interface DrawnMessage extends Pick<PlacedFlight, 'flight'> {
  readonly drawn: Rect;
}

/** A message with a value stays clear of the machines, so near them it is not centered on its point. */
export const drawnMessages = (
  flights: readonly Pick<PlacedFlight, 'flight' | 'x' | 'y' | 'valueBox'>[],
  scale: number,
): readonly DrawnMessage[] =>
  flights.map(({ flight, x, y, valueBox }) => ({
    flight,
    drawn: magnifyRect(valueBox ?? rectAround({ x, y }, GLYPH_PX), scale),
  }));

/** Returns a button's bounds around a message, at least `minPx` wide and high. */
export const messageBounds = (drawn: Rect, minPx: number) => ({
  drawn,
  ...expandRect(drawn, minPx),
});

/** Returns a button around each message that can be dropped. */
export const dropTargets = (messages: readonly DrawnMessage[]): readonly ClusterTarget[] =>
  messages.flatMap(({ flight, drawn }) => {
    const act = dropActFor(flight);
    if (!act) return [];
    return {
      id: `drop:${flight.id}`,
      name: `Drop ${droppedMessageName(act)}`,
      entity: null,
      action: { act, reason: null, on: false },
      ...messageBounds(drawn, TOUCH_PX),
    };
  });
