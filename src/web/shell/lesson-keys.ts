import type { AppServices } from '../../app/app.ts';
import { actionOf } from '../../app/questions/guide/guide-step.ts';
import { hasBrowserModifier } from '../kit/modifiers.ts';

type Services = Pick<AppServices, 'store' | 'lessons' | 'questions'>;
type Handler = (() => unknown) | undefined;

/** The keys that presentation remotes send, and those that are convenient on a keyboard. */
const HALL_DIRECTIONS: Readonly<Record<string, 1 | -1>> = {
  ...{ ' ': 1, Enter: 1, ArrowRight: 1, ArrowDown: 1, PageDown: 1 },
  ...{ ArrowLeft: -1, ArrowUp: -1, PageUp: -1, Backspace: -1 },
};
const DIALOGS = 'dialog, [role=dialog], [role=menu]';
/** The controls that have their own use for the arrow keys and the digits. */
const KEY_OWNERS = 'input, textarea, select, [role=group], [data-lesson-view]';

function hallHandler(
  key: string,
  isOwned: boolean,
  { store, lessons, questions }: Services,
): Handler {
  const direction = HALL_DIRECTIONS[key];
  if (direction) return () => lessons.move(direction);
  if (key === 'Escape') return () => store.getState().setPresenting(false);
  // A digit that chooses nothing must not leave the lesson for one of the workbench's views.
  const takesDigits = questions.guide.isGuiding() || lessons.progress() === 'asking';
  if (takesDigits && !isOwned && /^[1-9]$/.test(key)) return () => lessons.choose(Number(key) - 1);
  return undefined;
}

function pageHandler(
  key: string,
  isOwned: boolean,
  { store, lessons, questions }: Services,
): Handler {
  const { guide } = questions;
  const isChapter = store.getState().screen.kind === 'chapter';
  if (isChapter && /^Page(Up|Down)$/.test(key))
    return () => lessons.move(key === 'PageUp' ? -1 : 1);
  if (isOwned || !guide.isGuiding()) return undefined;
  if (key === 'ArrowLeft') return () => (isChapter ? lessons.move(-1) : guide.back());
  const action = key === 'ArrowRight' && actionOf(guide.step(), true);
  return action ? () => guide.next(action) : undefined;
}

/** Steps through the open lesson by key. In presentation mode, digits also answer. */
export function listenForLessonKeys(app: Services): void {
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, target, repeat, shiftKey } = event;
    const { isLanding, course, presenting } = app.store.getState();
    const isWithin = (selector: string) => target instanceof Element && !!target.closest(selector);
    if (!isLanding || course !== null || hasBrowserModifier(event) || isWithin(DIALOGS)) return;
    if (shiftKey && key.length > 1 && !presenting) return;
    const handler = (presenting ? hallHandler : pageHandler)(key, isWithin(KEY_OWNERS), app);
    if (!handler) return;
    // Prevent the browser and the app's other shortcuts from also handling the key.
    event.preventDefault();
    event.stopImmediatePropagation();
    if (!repeat) void handler();
  };
  addEventListener('keydown', onKeyDown, { capture: true });
}
