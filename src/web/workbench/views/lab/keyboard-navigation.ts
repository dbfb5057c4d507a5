import type { HitTarget } from '../../../../graphics/scene/drawing/picture.ts';

type IndexStep = (index: number, last: number) => number;

const nextIndex: IndexStep = (index, last) => Math.min(last, index + 1);
const previousIndex: IndexStep = (index) => Math.max(0, index - 1);
const STEP_BY_KEY: Readonly<Record<string, IndexStep>> = {
  ArrowRight: nextIndex,
  ArrowDown: nextIndex,
  ArrowLeft: previousIndex,
  ArrowUp: previousIndex,
  Home: () => 0,
  End: (_, last) => last,
};

/**
 * Returns the chart mark that a navigation key moves to, or undefined if the key is not handled.
 */
export function nextChartTargetForKey<S extends HitTarget>(
  key: string,
  currentId: string | null,
  targets: readonly S[],
): S | undefined {
  const index = targets.findIndex(({ id }) => id === currentId);
  const to = STEP_BY_KEY[key]?.(index, targets.length - 1);
  return to === undefined ? undefined : targets[to];
}
