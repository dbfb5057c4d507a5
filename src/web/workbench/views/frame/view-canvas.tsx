/**
 * The shared frame for views that draw on a canvas. A view supplies a `draw` function that returns
 * a `Picture`: a scene plus its hit targets (the regions that can be hovered or clicked).
 * `use-view-picture.ts` paints the picture, skipping layers that `dirty-layers.ts` finds unchanged.
 * `ViewCanvas` adds hover, keyboard and pan handling (`gestures.ts`), and a readout that describes
 * the current target. `panel.tsx` and `publish-caption.ts` place a view's controls and caption
 * elsewhere on the page.
 */
import {
  type KeyboardEvent,
  type PointerEvent,
  type ReactNode,
  useLayoutEffect,
  useReducer,
  useRef,
  useState,
} from 'react';
import { pointIn } from '../../../../graphics/host/message-clicks.ts';
import type { ZoomStep } from '../../../../graphics/render/zoom-gestures.ts';
import {
  type HitTarget,
  hitTargetAt,
  type Picture,
} from '../../../../graphics/scene/drawing/picture.ts';
import { usePage, useRunSummary } from '../../../kit/hooks/page.ts';
import { hasBrowserModifier } from '../../../kit/modifiers.ts';
import { useHorizontalPanZoom, usePointerDownOutside } from './gestures.ts';
import { caveatsDrawnIn, usePictureCaveats } from './picture-caveats.ts';
import { type HostedPicture, useViewPicture, type ViewDrawingProps } from './use-view-picture.ts';
import styles from './view-canvas.module.css';

interface ViewCanvasProps<P extends Picture> extends ViewDrawingProps<P> {
  /** Describes the view's keyboard controls. */
  readonly hint: string;
  /** A description of the element under the keyboard cursor, or null if there is none. */
  readonly readout: string | null;
  /** Handles a key press on the picture. Returns true if the key was handled. */
  onKey(event: KeyboardEvent, picture: P): boolean;
  /** Called when the hovered target changes, with null if nothing is hovered. */
  onHover?(hitTarget: HitTarget | null): void;
  /** Called on a drag, a pinch or the wheel, for a picture that scrolls sideways. */
  onPanZoom?(step: ZoomStep, picture: P): void;
  /** Renders the view's caption and panel from the picture currently on screen. */
  children?(picture: P): ReactNode;
}

/** How far down the readout can reach. In a narrow picture, it wraps onto more lines. */
const READOUT_HEIGHT_PX = { wide: 96, narrow: 176 };
const NARROW_PX = 600;

/** The readout is normally at the top, away from any axis. It moves down if it would hide its target. */
function hidesTarget({ y, h }: HitTarget, { scene }: Picture): boolean {
  return y + h < READOUT_HEIGHT_PX[scene.width < NARROW_PX ? 'narrow' : 'wide'];
}

/** Hovering over an element shows its description, and clicking selects it. */
export function ViewCanvas<P extends Picture>(props: ViewCanvasProps<P>) {
  const { store } = usePage();
  const frame = useRef<HTMLDivElement>(null);
  const hosted = useViewPicture(frame, props);
  const [hovered, setHovered] = useState<HitTarget | null>(null);
  // A touched element stays hovered, so clear the hover when a different picture is shown.
  const [label, setLabel] = useState(props.label);
  if (label !== props.label) {
    setLabel(props.label);
    setHovered(null);
  }
  /** True if the picture has moved since the pointer was last pressed. */
  const hasPanned = useRef(false);
  const { onPanZoom } = props;
  useHorizontalPanZoom(
    frame,
    onPanZoom &&
      ((step) => {
        hasPanned.current = true;
        if (hosted.picture) onPanZoom(step, hosted.picture);
      }),
  );
  const hover = (hitTarget: HitTarget | null): void => {
    setHovered((old) => (old?.id === hitTarget?.id ? old : hitTarget));
    if (hitTarget?.id !== hovered?.id) props.onHover?.(hitTarget);
    store.getState().setHover(hitTarget?.entity ?? null);
  };
  usePointerDownOutside(frame, hovered && (() => hover(null)));
  const hitTest = (event: PointerEvent<HTMLElement>): HitTarget | null => {
    const { x, y } = pointIn(event.currentTarget, event.nativeEvent);
    return hosted.picture && hitTargetAt(hosted.picture, x, y);
  };
  const onKey = (event: KeyboardEvent): void => {
    if (hasBrowserModifier(event)) return;
    if (event.target !== event.currentTarget || !hosted.picture) return;
    // Keyboard navigation takes over the readout from the pointer.
    if (hovered) hover(null);
    if (props.onKey(event, hosted.picture)) event.preventDefault();
  };
  const readout = hovered?.name ?? props.readout;
  return (
    <div className={styles['picture']}>
      <div
        ref={frame}
        className={styles['frame']}
        data-pans={onPanZoom !== undefined}
        role="group"
        aria-label={props.label}
        aria-describedby="view-readout"
        data-keys="stage"
        tabIndex={0}
        onKeyDown={onKey}
        onPointerDown={() => {
          hasPanned.current = false;
        }}
        onPointerMove={(event) =>
          (event.buttons !== 0 && hasPanned.current) || hover(hitTest(event))
        }
        // Lifting a finger also fires this event. Keep the hover in that case so that the readout
        // stays visible.
        onPointerLeave={({ pointerType }) => pointerType === 'touch' || hover(null)}
        onPointerUp={(event) => hasPanned.current || hover(hitTest(event))}
      />
      <p
        className={styles['readout']}
        id="view-readout"
        aria-live={hovered ? 'off' : 'polite'}
        data-low={(hovered && hosted.picture && hidesTarget(hovered, hosted.picture)) || undefined}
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

/**
 * Re-renders the view's caption and panel on run summary updates and React-triggered redraws,
 * instead of on every frame.
 */
function PictureConsumer<P extends Picture>({ hosted, render }: PictureConsumerProps<P>) {
  useRunSummary((summary) => summary);
  const [, forceUpdate] = useReducer((times: number) => times + 1, 0);
  useLayoutEffect(() => {
    hosted.onRedraw = forceUpdate;
  }, [hosted]);
  usePictureCaveats(hosted.picture ? caveatsDrawnIn(hosted.picture.scene) : '');
  return hosted.picture && render?.(hosted.picture);
}
