import { type FocusEvent, type PointerEvent, useEffect, useId, useRef } from 'react';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { useAppState, usePage } from '../hooks/page.ts';

/** What would be done is said here, wherever that is: there is one of it. */
export const PREVIEW_ELEMENT_ID = 'foreseen';

/**
 * Where the answer stands: in the line above the drawing, so that nothing of it is covered; at the foot of
 * the menu or of the palette; otherwise beside the control.
 */
export type PreviewPlacement = 'stage' | 'menu' | 'palette' | 'beside';

/** Where the answer to a control's question stands, as its name says. */
export const previewPlacementOf = (requester: string): string =>
  requester.slice(0, requester.indexOf(' '));

/** Time to reach what is said, and to point at it. */
const CLOSE_DELAY_MS = 250;

interface PreviewTriggerProps {
  readonly 'data-asks': string;
  readonly 'aria-describedby': string | undefined;
  onPointerEnter(event: PointerEvent): void;
  onPointerLeave(event: PointerEvent): void;
  onFocus(event: FocusEvent): void;
  onBlur(): void;
}

/** What a control needs so that pointing at it, or going to it, tells what it would do; null for what does nothing to the run. */
export function useActionPreview(act: Act | null, placement: PreviewPlacement = 'beside') {
  const { actionPreview } = usePage();
  const id = useId();
  const requesterId = `${placement} ${id}`;
  const isActive = useRef(false);
  const timer = useRef(0);
  const isDescribed = useAppState(({ preview }) => preview?.controlId === requesterId);
  const requestPreview = (shouldAnnounce: boolean): void => {
    clearTimeout(timer.current);
    isActive.current = true;
    if (act) actionPreview.request({ requesterId, act, shouldAnnounce });
  };
  const cancelPreview = (): void => {
    isActive.current = false;
    actionPreview.cancel(requesterId);
  };
  // Once it is done the control does something else, and what came of it is what is of interest.
  const key = JSON.stringify(act);
  // biome-ignore lint/correctness/useExhaustiveDependencies: an act that says the same is the same.
  useEffect(() => {
    if (isActive.current) cancelPreview();
  }, [key]);
  useEffect(
    () => () => {
      clearTimeout(timer.current);
      actionPreview.cancel(requesterId);
    },
    [requesterId, actionPreview],
  );
  const props: PreviewTriggerProps = {
    'data-asks': requesterId,
    'aria-describedby': isDescribed ? PREVIEW_ELEMENT_ID : undefined,
    onPointerEnter: ({ pointerType }) => {
      if (pointerType !== 'touch') requestPreview(false);
    },
    onPointerLeave: ({ pointerType }) => {
      if (pointerType === 'touch') return;
      clearTimeout(timer.current);
      // What stands in its own place is not to be reached, and the next answer comes there.
      timer.current = window.setTimeout(
        () => isPreviewHovered() || cancelPreview(),
        placement === 'beside' ? CLOSE_DELAY_MS : 0,
      );
    },
    onFocus: ({ currentTarget }) => {
      // In a menu pointing moves the focus as well.
      if (placement === 'menu') requestPreview(false);
      else if (currentTarget.matches(':focus-visible')) requestPreview(true);
    },
    onBlur: cancelPreview,
  };
  return props;
}

/** Whoever reads what is said may rest the pointer on it. */
const isPreviewHovered = (): boolean =>
  document.querySelector(`#${PREVIEW_ELEMENT_ID}:hover`) !== null;
