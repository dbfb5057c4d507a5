import type { HitTarget } from '../../../../graphics/scene/drawing/picture.ts';

type Move = (at: number, last: number) => number;

const onward: Move = (at, last) => Math.min(last, at + 1);
const back: Move = (at) => Math.max(0, at - 1);
const MOVES: Readonly<Record<string, Move>> = {
  ArrowRight: onward,
  ArrowDown: onward,
  ArrowLeft: back,
  ArrowUp: back,
  Home: () => 0,
  End: (_, last) => last,
};

/** Where a key leads from one mark of a picture; undefined for a key that leads nowhere. */
export function nextChartTargetForKey<S extends HitTarget>(
  key: string,
  from: string | null,
  targets: readonly S[],
): S | undefined {
  const at = targets.findIndex(({ id }) => id === from);
  const to = MOVES[key]?.(at, targets.length - 1);
  return to === undefined ? undefined : targets[to];
}
