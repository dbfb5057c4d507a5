import { useEffect, useLayoutEffect, useRef } from 'react';
import { createPortal } from 'react-dom';
import type { ActionPreviewState } from '../../../app/store/app-store.ts';
import { classNames } from '../../kit/class-names.ts';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import popover from '../../kit/popover.module.css';
import styles from './preview-text.module.css';
import { PreviewText } from './preview-text.tsx';
import { PREVIEW_ELEMENT_ID } from './use-action-preview.ts';

const GAP_PX = 6;
const VIEWPORT_MARGIN_PX = 8;

const findRequesterElement = ({
  controlId,
}: Pick<ActionPreviewState, 'controlId'>): HTMLElement | null =>
  document.querySelector(`[data-preview-id="${CSS.escape(controlId)}"]`);

/** Shows the action preview in a top-layer popover next to the hovered or focused control. */
export function PreviewPopover() {
  const { actionPreview } = usePage();
  const box = useRef<HTMLSpanElement>(null);
  const request = useAppState((state) => state.preview);
  const controlId = request?.controlId;
  useLayoutEffect(() => {
    const control = request && findRequesterElement(request);
    if (box.current && control) positionPopover(box.current, control);
  });
  useEffect(() => {
    if (controlId === undefined) return;
    const dismiss = (): void => actionPreview.cancel(controlId);
    // Listen on the window, so that Escape also works when the control is hovered but not focused.
    const onKeyDown = (event: KeyboardEvent): void => {
      if (event.key !== 'Escape') return;
      event.stopPropagation();
      dismiss();
    };
    addEventListener('keydown', onKeyDown, true);
    // Dismiss only if the scroll moves the control. The event list scrolls automatically during
    // playback.
    const onScroll = ({ target }: Event): void => {
      if (target instanceof Node && target.contains(findRequesterElement({ controlId }))) dismiss();
    };
    addEventListener('scroll', onScroll, true);
    return () => {
      removeEventListener('keydown', onKeyDown, true);
      removeEventListener('scroll', onScroll, true);
    };
  }, [controlId, actionPreview]);
  if (!request) return null;
  // Render inside the control's landmark region so that the two stay associated. A popover is still
  // drawn above everything else.
  const region = findRequesterElement(request)?.closest('aside, main, section') ?? document.body;
  return createPortal(
    <span
      ref={box}
      key={request.controlId}
      id={PREVIEW_ELEMENT_ID}
      popover="manual"
      role="tooltip"
      className={classNames(popover['popover'], styles['floating'])}
      onPointerLeave={() => actionPreview.cancel(request.controlId)}
    >
      <PreviewText result={request.result} />
    </span>,
    region,
  );
}

/**
 * Places the popover to the left of the control's group or menu, where it covers none of their
 * controls. If it does not fit there, places it to the right of a menu, or else below or above.
 */
function positionPopover(tooltip: HTMLElement, control: HTMLElement): void {
  if (!tooltip.matches(':popover-open')) tooltip.showPopover();
  const { width, height } = tooltip.getBoundingClientRect();
  const controlBox = control.getBoundingClientRect();
  const menu = control.closest('[role=menu]');
  const group = (menu ?? control.closest('[role=group]'))?.getBoundingClientRect() ?? controlBox;
  const maxLeft = innerWidth - width - VIEWPORT_MARGIN_PX;
  const beside = [group.left - GAP_PX - width, ...(menu ? [group.right + GAP_PX] : [])].find(
    (left) => left >= VIEWPORT_MARGIN_PX && left <= maxLeft,
  );
  const below = group.bottom + GAP_PX;
  const above = Math.max(VIEWPORT_MARGIN_PX, group.top - GAP_PX - height);
  const maxTop = innerHeight - height - VIEWPORT_MARGIN_PX;
  const [left, top] =
    beside === undefined
      ? [Math.min(controlBox.left, maxLeft), below <= maxTop ? below : above]
      : [beside, Math.min(controlBox.top, maxTop)];
  tooltip.style.setProperty('inset-inline-start', `${Math.max(VIEWPORT_MARGIN_PX, left)}px`);
  tooltip.style.setProperty('inset-block-start', `${top}px`);
}
