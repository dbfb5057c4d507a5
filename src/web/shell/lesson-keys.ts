import type { AppServices } from '../../app/app.ts';
import { belongsToControl } from '../../app/browser/key-owner.ts';
import { canPresent } from '../../app/store/navigation/screen.ts';
import { canScroll } from '../../graphics/host/page-scroll.ts';
import { hasBrowserModifier } from '../kit/modifiers.ts';
import { REMOTE_KEYS } from '../tours/tour-keys.ts';

type Services = Pick<
  AppServices,
  'store' | 'lessons' | 'questions' | 'practice' | 'director' | 'playing'
>;
type Handler = (() => unknown) | undefined;

const DIALOGS = '[role=dialog], [role=menu], [data-own-keys]';
/** Enter and Space also press the presenter's buttons, such as “Exit presentation”. */
const ownersOf = (key: string): string =>
  key === ' ' || key === 'Enter' ? `${DIALOGS}, #presenter` : DIALOGS;
/** The controls that have their own use for the arrow keys and the digits. */
const KEY_OWNERS =
  'input, textarea, select, [role=group], [role=grid], [role=toolbar], [data-lesson-view]';

/** The digits choose an answer, and 0 is the tenth. */
function digitHandler(key: string, { lessons, questions, practice }: Services): Handler {
  // A digit that chooses nothing must not leave the lesson for one of the workbench's views.
  const takesDigits = questions.guide.isGuiding() || lessons.progress() === 'asking';
  if (practice.current() ? !/^\d$/.test(key) : !(takesDigits && /^[1-9]$/.test(key)))
    return undefined;
  return () => lessons.choose((Number(key) || 10) - 1);
}

function remoteHandler(key: string, { store, director }: Services): Handler {
  const direction = REMOTE_KEYS[key];
  if (direction) return () => director.remote(direction);
  const { zoomable, setPresenting } = store.getState();
  return key === 'Escape' ? () => zoomable?.close?.() || setPresenting(false) : undefined;
}

function findHandler(key: string, isOwned: boolean, app: Services): Handler {
  const { presenting } = app.store.getState();
  const hasRemote = presenting || app.director.tour() !== 'none';
  if (/^\d$/.test(key)) return hasRemote && !isOwned ? digitHandler(key, app) : undefined;
  if (presenting) return remoteHandler(key, app);
  return key.startsWith('Page') ? pageKeyHandler(key, app) : arrowHandler(key, isOwned, app);
}

/** Page Down and Page Up press the step bar's buttons. On a screen without steps, they scroll. */
function pageKeyHandler(key: string, { store, lessons, director }: Services): Handler {
  const { kind } = store.getState().screen;
  const bar = lessons.bar();
  if (canScroll(key) || (!bar && !['first', 'workbench', 'incident'].includes(kind)))
    return undefined;
  // A key that a student presses in order to scroll must not give a problem away.
  if (kind === 'practice' && bar?.reveals) return undefined;
  return () => director.move(key === 'PageUp' ? -1 : 1);
}

function arrowHandler(
  key: string,
  isOwned: boolean,
  { store, director, questions }: Services,
): Handler {
  const { guide } = questions;
  const isChapter = store.getState().screen.kind === 'chapter';
  if (isOwned || !guide.isGuiding()) return undefined;
  if (key === 'ArrowLeft') return () => director.move(-1, isChapter ? 'button' : 'inner');
  return key === 'ArrowRight' && guide.mainAction() ? director.main : undefined;
}

function hasSteps(key: string, { store, director }: Services): boolean {
  const { hidesTools, screen, presenting } = store.getState();
  if (presenting && canPresent(screen)) return true;
  if (!key.startsWith('Page')) return hidesTools;
  return director.mode() !== 'live' || hidesTools;
}

/** Steps through the open lesson by key. In presentation mode and in a tour, digits also answer. */
export function listenForLessonKeys(app: Services): void {
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, target, repeat, shiftKey } = event;
    const { course, presenting } = app.store.getState();
    const isWithin = (selector: string) => target instanceof Element && !!target.closest(selector);
    if (
      !hasSteps(key, app) ||
      course !== null ||
      hasBrowserModifier(event) ||
      belongsToControl(event) ||
      isWithin(ownersOf(key))
    )
      return;
    if (shiftKey && key.length > 1 && !presenting) return;
    const handler = findHandler(key, isWithin(KEY_OWNERS), app);
    if (!handler) return;
    // Prevent the browser and the app's other shortcuts from also handling the key.
    event.preventDefault();
    event.stopImmediatePropagation();
    if (!repeat) void handler();
  };
  // A race leaves the tools on screen, and the one that has the focus gets the keys first.
  const isBesideTools = () => app.director.mode() === 'racing' && !app.store.getState().presenting;
  addEventListener('keydown', (event) => isBesideTools() || onKeyDown(event), { capture: true });
  document.addEventListener('keydown', (event) => {
    const isTyping = event.target instanceof Element && event.target.matches('input, textarea');
    if (isBesideTools() && !event.defaultPrevented && !isTyping) onKeyDown(event);
  });
  // After a click on a machine, Space goes to the page. Playing the run would end the steps.
  document.addEventListener('keydown', (event) => {
    const { player, stepper } = app.playing;
    const isAtStep = stepper.isActive() && player.state() !== 'stepping';
    if (event.key === ' ' && event.target === document.body && isAtStep) event.preventDefault();
  });
}
