/**
 * Action previews show what a control would do to the cluster before the user clicks it. The result
 * comes from a dry run, so the user's run is not changed.
 *
 * A control calls `useActionPreview` to request a preview on hover or focus. One preview is active
 * at a time, and its `PreviewPlacement` selects the component that shows it: the caption bar,
 * `MenuPreview`, the command palette or `PreviewPopover`.
 */
import { type FocusEvent, type PointerEvent, useEffect, useId, useRef } from 'react';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { useAppState, usePage } from '../../kit/hooks/page.ts';

/** The DOM ID of the element that shows the preview. At most one such element exists at a time. */
export const PREVIEW_ELEMENT_ID = 'action-preview';

/**
 * Where a preview is shown: in the caption bar ('stage'), which keeps the diagram uncovered; in the
 * footer of a menu or of the command palette; or beside the control.
 */
export type PreviewPlacement = 'stage' | 'menu' | 'palette' | 'beside';

/** Returns the placement encoded in a requester ID, which is the ID's first word. */
export const previewPlacementOf = (requester: string): string =>
  requester.slice(0, requester.indexOf(' '));

/** Gives the user time to move the pointer from the control onto the popover. */
const CLOSE_DELAY_MS = 250;

interface PreviewTriggerProps {
  readonly 'data-preview-id': string;
  readonly 'aria-describedby': string | undefined;
  onPointerEnter(event: PointerEvent): void;
  onPointerLeave(event: PointerEvent): void;
  onFocus(event: FocusEvent): void;
  onBlur(): void;
}

/**
 * Returns the props that make a control preview `act` on hover or focus. Pass null for a control
 * that does not change the run.
 */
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
  // Cancel the preview when the act changes. After a click the control offers a different act, and
  // the user wants to see the actual result.
  const key = JSON.stringify(act);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` compares `act` by value.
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
    'data-preview-id': requesterId,
    'aria-describedby': isDescribed ? PREVIEW_ELEMENT_ID : undefined,
    onPointerEnter: ({ pointerType }) => {
      if (pointerType !== 'touch') requestPreview(false);
    },
    onPointerLeave: ({ pointerType }) => {
      if (pointerType === 'touch') return;
      clearTimeout(timer.current);
      // Delay closing only for the popover, so that the pointer has time to reach it. Other
      // previews close immediately to make way for the next one.
      timer.current = window.setTimeout(
        () => isPreviewHovered() || cancelPreview(),
        placement === 'beside' ? CLOSE_DELAY_MS : 0,
      );
    },
    onFocus: ({ currentTarget }) => {
      // In a menu, hovering also moves focus, so focus does not imply keyboard use.
      if (placement === 'menu') requestPreview(false);
      else if (currentTarget.matches(':focus-visible')) requestPreview(true);
    },
    onBlur: cancelPreview,
  };
  return props;
}

/** True if the pointer is over the preview, which then stays open. */
const isPreviewHovered = (): boolean =>
  document.querySelector(`#${PREVIEW_ELEMENT_ID}:hover`) !== null;
