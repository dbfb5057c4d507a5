import { belongsToControl } from '../../app/browser/key-owner.ts';
import type { Outcome } from '../../app/director/driver.ts';
import type { TourPlayer } from '../../app/tours/tour-player.ts';

type Directions = Readonly<Record<string, 1 | -1>>;

const PAGE_KEYS: Directions = { PageDown: 1, PageUp: -1 };
const ARROW_KEYS: Directions = { ArrowRight: 1, ArrowLeft: -1 };
/** The keys of Present: those that remotes send, and those that are convenient on a keyboard. */
export const REMOTE_KEYS: Directions = {
  ...PAGE_KEYS,
  ...ARROW_KEYS,
  ...{ ' ': 1, Enter: 1, ArrowDown: 1, ArrowUp: -1, Backspace: -1 },
};

/** The course is a dialog that can be a moment of a tour. */
const USES_ALL_KEYS = '[role=dialog]:not(#course), [role=menu]';
const FIELDS = 'input, textarea, select';
/**
 * These widgets keep the arrow keys if the user reached them by keyboard. After a click on one, the
 * arrow keys still move the tour.
 */
const COMPOSITE_WIDGETS = '#stage *, #panel *, #course *, [role=tab], [role=separator]';

/**
 * Moves through an open tour by key. Call this before other key handlers are added, to precede them.
 * An embedded lesson takes the same keys without a tour, and passes its own `press`.
 */
export function listenForTourKeys(
  tours: TourPlayer,
  layout: () => 'page' | 'presenting' | 'embed',
  press: (direction: 1 | -1) => Outcome,
): void {
  let isTabbing = false;
  const directionOf = (key: string, target: Element): 1 | -1 | undefined => {
    if (target.closest(USES_ALL_KEYS)) return undefined;
    if (key in PAGE_KEYS || target.closest(FIELDS)) return PAGE_KEYS[key];
    if (layout() === 'presenting') return REMOTE_KEYS[key];
    return isTabbing && target.matches(COMPOSITE_WIDGETS) ? undefined : ARROW_KEYS[key];
  };
  /** While the screen is only a picture, a remote works even if one of its tiles has the focus. */
  const precedesControls = (key: string): boolean =>
    tours.replacesControls.getState() && (key in PAGE_KEYS || layout() === 'presenting');
  const activatesButton = (key: string, target: Element): boolean =>
    isTabbing && [' ', 'Enter'].includes(key) && target.matches('button, a');
  const move = (direction: 1 | -1, event: KeyboardEvent): void => {
    const isTaken = event.repeat ? tours.canStep(direction) : press(direction) !== false;
    // Past either end of an embedded tour, the key belongs to the slide deck around it.
    if (!isTaken && layout() === 'embed') return;
    event.stopImmediatePropagation();
    event.preventDefault();
    // A key would give a clicked machine its focus ring and its label, which then stay on the wall.
    if (!isTabbing && layout() === 'presenting')
      document.querySelector<HTMLElement>('[data-frame=picture] :focus')?.blur();
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, target, altKey, ctrlKey, metaKey, shiftKey } = event;
    isTabbing ||= ['Tab', 'F6'].includes(key);
    const isActive = tours.state.getState() !== null || layout() === 'embed';
    if (!isActive || altKey || ctrlKey || metaKey || shiftKey) return;
    const direction = target instanceof Element && directionOf(key, target);
    if (!direction || (belongsToControl(event) && !precedesControls(key))) return;
    if (activatesButton(key, target)) event.stopImmediatePropagation();
    else move(direction, event);
  };
  const onPointerDown = (): void => {
    isTabbing = false;
  };
  addEventListener('keydown', onKeyDown, { capture: true });
  addEventListener('pointerdown', onPointerDown, { capture: true });
}
