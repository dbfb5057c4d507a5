import type { ComparedSystem, Race } from '../../graphics/scene/compare/race.ts';
import { clamp } from '../../graphics/scene/drawing/geometry.ts';

/** The step that has the keyboard cursor. */
export interface RaceCursor {
  readonly system: ComparedSystem;
  readonly index: number;
}

/** Returns the cursor position after a key press, or null if the key does not move the cursor. */
export function moveRaceCursor(
  key: string,
  cursor: RaceCursor | null,
  race: Race | null,
): RaceCursor | null {
  // Aurora's steps are drawn above MySQL's.
  const system =
    key === 'ArrowDown' ? 'mysql' : key === 'ArrowUp' || !cursor ? 'aurora' : cursor.system;
  const last = (race?.[system]?.steps.length ?? 0) - 1;
  const from = cursor?.system === system ? cursor.index : -1;
  const to = {
    ArrowLeft: from - 1,
    ArrowRight: from + 1,
    ArrowUp: from,
    ArrowDown: from,
    Home: 0,
    End: last,
  }[key];
  return to === undefined || last < 0 ? null : { system, index: clamp(to, 0, last) };
}
