import { useEffect, useLayoutEffect, useRef } from 'react';
import { createPortal } from 'react-dom';
import type { ActionPreviewState } from '../../../app/store/app-store.ts';
import { useApp, usePage } from '../hooks/page.ts';
import { classes } from '../kit/classes.ts';
import popover from '../kit/popover.module.css';
import styles from './foretold.module.css';
import { Foretold } from './foretold.tsx';
import { FORESEEN_ID } from './use-foresight.ts';

const GAP_PX = 6;
const EDGE_PX = 8;

const askerOf = ({ controlId }: Pick<ActionPreviewState, 'controlId'>): HTMLElement | null =>
  document.querySelector(`[data-asks="${CSS.escape(controlId)}"]`);

/** What the control pointed at would do, beside that control and above everything. */
export function ForesightNote() {
  const { actionPreview } = usePage();
  const box = useRef<HTMLSpanElement>(null);
  const prospect = useApp((state) => state.preview);
  const controlId = prospect?.controlId;
  useLayoutEffect(() => {
    const control = prospect && askerOf(prospect);
    if (box.current && control) place(box.current, control);
  });
  useEffect(() => {
    if (controlId === undefined) return;
    const dismiss = (): void => actionPreview.cancel(controlId);
    // Also where the control is only pointed at and has no focus.
    const onKeyDown = (event: KeyboardEvent): void => {
      if (event.key !== 'Escape') return;
      event.stopPropagation();
      dismiss();
    };
    addEventListener('keydown', onKeyDown, true);
    // Only where the control goes along: events scroll by themselves while a run plays.
    const onScroll = ({ target }: Event): void => {
      if (target instanceof Node && target.contains(askerOf({ controlId }))) dismiss();
    };
    addEventListener('scroll', onScroll, true);
    return () => {
      removeEventListener('keydown', onKeyDown, true);
      removeEventListener('scroll', onScroll, true);
    };
  }, [controlId, actionPreview]);
  if (!prospect) return null;
  // In the region of the control, so that it belongs to it; above everything all the same.
  const region = askerOf(prospect)?.closest('aside, main, section') ?? document.body;
  return createPortal(
    <span
      ref={box}
      key={prospect.controlId}
      id={FORESEEN_ID}
      popover="manual"
      role="tooltip"
      className={classes(popover['popover'], styles['beside'])}
      onPointerLeave={() => actionPreview.cancel(prospect.controlId)}
    >
      <Foretold result={prospect.result} />
    </span>,
    region,
  );
}

/** Left of the controls it stands among, so that it is in nobody's way; without room there, below or above. */
function place(tooltip: HTMLElement, control: HTMLElement): void {
  if (!tooltip.matches(':popover-open')) tooltip.showPopover();
  const { width, height } = tooltip.getBoundingClientRect();
  const controlBox = control.getBoundingClientRect();
  const group = control.closest('[role=group]')?.getBoundingClientRect() ?? controlBox;
  const aside = group.left - GAP_PX - width;
  const below = group.bottom + GAP_PX;
  const above = Math.max(EDGE_PX, group.top - GAP_PX - height);
  const highest = innerHeight - height - EDGE_PX;
  const [left, top] =
    aside >= EDGE_PX
      ? [aside, Math.min(controlBox.top, highest)]
      : [Math.min(controlBox.left, innerWidth - width - EDGE_PX), below <= highest ? below : above];
  tooltip.style.setProperty('inset-inline-start', `${Math.max(EDGE_PX, left)}px`);
  tooltip.style.setProperty('inset-block-start', `${top}px`);
}
