import type {
  ComparedSystem,
  ComparedTransaction,
  WaterfallCursor,
} from '../../../../graphics/scene/compare/moment.ts';
import type { WaterfallBar } from '../../../../graphics/scene/compare/waterfall.ts';

const barsForSide = (
  transaction: ComparedTransaction | null,
  side: ComparedSystem,
): readonly WaterfallBar[] => transaction?.[side]?.bars ?? [];

/** Returns the bar under the keyboard cursor, or null if there is none. */
export const barAtCursor = (
  transaction: ComparedTransaction | null,
  cursor: WaterfallCursor | null,
): WaterfallBar | null => (cursor && barsForSide(transaction, cursor.side)[cursor.bar]) ?? null;

const STEP_BY_KEY: Readonly<Record<string, (bar: number, count: number) => number>> = {
  ArrowRight: (bar) => bar + 1,
  ArrowLeft: (bar) => bar - 1,
  Home: () => 0,
  End: (_, count) => count - 1,
};
/** Aurora's bars are drawn above MySQL's. */
const SIDE_BY_KEY: Readonly<Record<string, ComparedSystem>> = {
  ArrowUp: 'aurora',
  ArrowDown: 'mysql',
};

/** Returns the cursor position after a key press, or null if the key does not move the cursor. */
export function moveBarCursor(
  key: string,
  cursor: WaterfallCursor | null,
  transaction: ComparedTransaction | null,
): WaterfallCursor | null {
  const side = SIDE_BY_KEY[key] ?? cursor?.side ?? 'aurora';
  const step = STEP_BY_KEY[key];
  const { length } = barsForSide(transaction, side);
  if ((step === undefined && SIDE_BY_KEY[key] === undefined) || length === 0) return null;
  if (cursor === null || cursor.side !== side) return { side, bar: key === 'End' ? length - 1 : 0 };
  const to = step?.(cursor.bar, length) ?? cursor.bar;
  return { side, bar: Math.max(0, Math.min(length - 1, to)) };
}
