import {
  type KeyboardEvent,
  type PointerEvent,
  type ReactNode,
  useLayoutEffect,
  useReducer,
  useRef,
  useState,
} from 'react';
import {
  type HitTarget,
  hitTargetAt,
  type Picture,
} from '../../../../graphics/scene/drawing/picture.ts';
import { usePage, useRunSummary } from '../../hooks/page.ts';
import {
  type PanHandler,
  useDragToPan,
  usePointerDownOutside,
  useWheelPanZoom,
} from './gestures.ts';
import { type HostedPicture, usePictureHost, type ViewDrawingProps } from './use-picture-host.ts';
import styles from './view-canvas.module.css';

interface ViewCanvasProps<P extends Picture> extends ViewDrawingProps<P> {
  /** What keys do on it. */
  readonly hint: string;
  /** What keys have gone to, in words; null for nothing. */
  readonly readout: string | null;
  /** A key pressed on the picture; true when it meant something. */
  onKey(event: KeyboardEvent, picture: P): boolean;
  /** What is pointed at now; null for nothing. */
  onHover?(hitTarget: HitTarget | null): void;
  /** The picture was dragged or wheeled so far towards later; pictures without it stay where they are. */
  onPan?(dxPx: number, picture: P): void;
  /** The wheel was turned with Control: 1 asks for more of less, −1 for less of more. */
  onZoom?(direction: 1 | -1): void;
  /** Its sentence and its panel, made of the picture that is on the screen. */
  children?(picture: P): ReactNode;
}

/** What is read out stands at the top, clear of any axis, unless it would cover what it is about. */
const READOUT_HEIGHT_PX = 96;

/** The picture of a view. Pointing at something reads it out; pressing selects it. */
export function ViewCanvas<P extends Picture>(props: ViewCanvasProps<P>) {
  const { store } = usePage();
  const frame = useRef<HTMLDivElement>(null);
  const hosted = usePictureHost(frame, props);
  const [hovered, setHovered] = useState<HitTarget | null>(null);
  // What a finger has touched stays to be read, but not over another picture.
  const [label, setLabel] = useState(props.label);
  if (label !== props.label) {
    setLabel(props.label);
    setHovered(null);
  }
  const pan: PanHandler = (dxPx) => hosted.picture && props.onPan?.(dxPx, hosted.picture);
  const drag = useDragToPan(props.onPan ? pan : null);
  useWheelPanZoom(
    frame,
    props.onPan ? { pan, zoom: (direction) => props.onZoom?.(direction) } : null,
  );
  const hover = (hitTarget: HitTarget | null): void => {
    setHovered((old) => (old?.id === hitTarget?.id ? old : hitTarget));
    if (hitTarget?.id !== hovered?.id) props.onHover?.(hitTarget);
    store.getState().setHover(hitTarget?.entity ?? null);
  };
  usePointerDownOutside(frame, hovered && (() => hover(null)));
  const hitTest = ({
    currentTarget,
    clientX,
    clientY,
  }: PointerEvent<HTMLElement>): HitTarget | null => {
    const { left, top } = currentTarget.getBoundingClientRect();
    return hosted.picture && hitTargetAt(hosted.picture, clientX - left, clientY - top);
  };
  const onKey = (event: KeyboardEvent): void => {
    if (event.target !== event.currentTarget || !hosted.picture) return;
    // What keys go to is read, wherever the pointer rests.
    if (hovered) hover(null);
    if (props.onKey(event, hosted.picture)) event.preventDefault();
  };
  const readout = hovered?.name ?? props.readout;
  return (
    <div className={styles['picture']}>
      <div
        ref={frame}
        className={styles['frame']}
        data-pans={props.onPan !== undefined}
        role="group"
        aria-label={props.label}
        aria-describedby="view-reading"
        data-keys="stage"
        tabIndex={0}
        onKeyDown={onKey}
        onPointerDown={drag.start}
        onPointerMove={(event) => drag.move(event) || hover(hitTest(event))}
        // A finger leaves as it is lifted: what it has touched stays to be read.
        onPointerLeave={({ pointerType }) => pointerType === 'touch' || hover(null)}
        onPointerCancel={drag.end}
        onPointerUp={(event) => drag.end() || hover(hitTest(event))}
      />
      <p
        className={styles['readout']}
        id="view-reading"
        aria-live={hovered ? 'off' : 'polite'}
        data-low={(hovered !== null && hovered.y + hovered.h < READOUT_HEIGHT_PX) || undefined}
        data-hint={readout === null || undefined}
      >
        {readout ?? props.hint}
      </p>
      <PictureConsumer hosted={hosted} render={props.children} />
    </div>
  );
}

interface PictureConsumerProps<P extends Picture> {
  readonly hosted: HostedPicture<P>;
  readonly render: ViewCanvasProps<P>['children'];
}

/** Follows the picture as often as React shows the run, not with every frame. */
function PictureConsumer<P extends Picture>({ hosted, render }: PictureConsumerProps<P>) {
  useRunSummary((summary) => summary);
  const [, forceUpdate] = useReducer((times: number) => times + 1, 0);
  useLayoutEffect(() => {
    hosted.onRedraw = forceUpdate;
  }, [hosted]);
  return hosted.picture && render?.(hosted.picture);
}
