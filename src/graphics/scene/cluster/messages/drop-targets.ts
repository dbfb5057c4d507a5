import { dropActFor, droppedMessageName } from '../../../../status/components/droppable.ts';
import { rect } from '../../drawing/geometry.ts';
import type { ClusterTarget } from '../display.ts';
import type { PlacedFlight } from './flights.ts';

const TOUCH_PX = 44;

/** Returns a button around each message that can be dropped. `scale` is the picture's. */
export const dropTargets = (
  flights: readonly Pick<PlacedFlight, 'flight' | 'x' | 'y'>[],
  scale: number,
): readonly ClusterTarget[] =>
  flights.flatMap(({ flight, x, y }) => {
    const act = dropActFor(flight);
    if (!act) return [];
    return {
      id: `drop:${flight.id}`,
      name: `Drop ${droppedMessageName(act)}`,
      entity: null,
      action: { act, reason: null, on: false },
      ...rect(x * scale - TOUCH_PX / 2, y * scale - TOUCH_PX / 2, TOUCH_PX, TOUCH_PX),
    };
  });
