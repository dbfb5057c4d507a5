/** The pointer and the keys read all tracks at one moment, and can go there. */
import {
  type KeyboardEvent,
  type PointerEvent,
  type RefObject,
  useEffect,
  useEffectEvent,
  useState,
} from 'react';
import type { Account } from '../../../../../analysis/account/account.ts';
import { type Cursor, moveCursor } from '../../../../../analysis/metrics/cursor.ts';
import { commitNear } from '../../../../../app/sandbox/strip/commit-dots.ts';
import type { Axis } from '../../../../../app/sandbox/strip/knots.ts';
import { bindDrag } from '../../../../../graphics/host/drag.ts';
import type { TimeAxis } from '../../../../../graphics/scene/metrics/layout.ts';
import { endOfInstant, START_POSITION } from '../../../../../sim/engine/time.ts';
import { usePage } from '../../../../kit/hooks/page.ts';
import { hasBrowserModifier } from '../../../../kit/modifiers.ts';
import { useSharedAxis } from '../../../hooks/use-account.ts';

const MOVES: Readonly<Record<string, Parameters<typeof moveCursor>[3]>> = {
  ArrowLeft: ['commit', -1],
  ArrowDown: ['commit', -1],
  ArrowRight: ['commit', 1],
  ArrowUp: ['commit', 1],
  PageUp: ['change', -1],
  PageDown: ['change', 1],
  Home: ['end', -1],
  End: ['end', 1],
};

/** A click this far beyond an end of the axis still goes to that end. */
const REACH_PX = 8;

export function useCursor(
  frame: RefObject<HTMLElement | null>,
  account: Account,
  axis: TimeAxis & { readonly scale: Axis },
) {
  const [{ player, director, store }, shared] = [usePage(), useSharedAxis()];
  const [cursor, setCursor] = useState<Cursor | null>(null);
  const [hasUsedKeys, setHasUsedKeys] = useState(false);
  const fractionOf = ({ clientX }: { readonly clientX: number }): number =>
    (clientX - (frame.current?.getBoundingClientRect().left ?? 0) - axis.leftPx) / axis.widthPx;
  const cursorAt = (event: { readonly clientX: number }): Cursor | null => {
    const fraction = fractionOf(event);
    if (Math.abs(fraction - 0.5) > 0.5 + REACH_PX / axis.widthPx) return null;
    const timeUs = Math.round(axis.scale.invert(fraction));
    const space = { axis: axis.scale, widthPx: axis.widthPx };
    const commit = commitNear(space, account.commits, timeUs, 3);
    return { timeUs: commit?.timeUs ?? timeUs, commit };
  };
  const goTo = ({ timeUs, commit }: Cursor): void => {
    const end = timeUs > 0 ? endOfInstant(timeUs) : START_POSITION;
    director.pauseAt(commit ? { timeUs, n: commit.n } : end);
    if (commit) store.getState().select({ kind: 'transaction', id: String(commit.txn) });
  };
  const onPress = useEffectEvent((event: globalThis.PointerEvent) => {
    const target = cursorAt(event);
    setCursor(null);
    if (target) goTo(target);
  });
  const onDrag = useEffectEvent((event: globalThis.PointerEvent) => {
    setCursor(null);
    goTo({ timeUs: Math.round(axis.scale.invert(fractionOf(event))), commit: undefined });
  });
  useEffect(() => {
    if (!frame.current) return;
    const setDragging = (isDragging: boolean) => () => shared.setState({ isDragging });
    bindDrag(frame.current, {
      start: setDragging(true),
      press: onPress,
      move: onDrag,
      end: setDragging(false),
    });
  }, [frame, shared]);
  const onKeyDown = (event: KeyboardEvent): void => {
    if (hasBrowserModifier(event) || event.shiftKey || event.target !== event.currentTarget) return;
    if (event.key === 'Escape') setCursor(null);
    const [move, nowUs] = [MOVES[event.key], Math.floor(player.shownUs())];
    const next = move && moveCursor(account, cursor, nowUs, move);
    if (next) setCursor(next);
    else if (event.key === 'Enter')
      goTo(cursor ?? moveCursor(account, null, nowUs, ['commit', -1]));
    else return;
    setHasUsedKeys(true);
    event.preventDefault();
  };
  const onPointerMove = (event: PointerEvent): void =>
    setCursor(event.pointerType === 'touch' ? null : cursorAt(event));
  const clear = (): void => setCursor(null);
  return {
    cursor,
    hasUsedKeys,
    handlers: { onKeyDown, onPointerMove, onPointerLeave: clear, onBlur: clear },
  };
}
