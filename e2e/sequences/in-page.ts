/** Functions that run inside the page. Playwright serializes each, so they cannot share code. */
import type { DisplayItem } from '../../src/graphics/scene/drawing/display-list.ts';
import type { Screen } from '../../src/tests/consistency/sequences/driver.testkit.ts';
import type { PageState } from '../page-api.ts';

declare global {
  interface Window {
    /** The time that animation frames report. */
    frameClockMs: number;
    /** The enabled controls that `readScreen` last found, by accessible name. */
    controlsByName: Map<string, HTMLElement>;
  }
}

/** Playback follows the time that animation frames report, so this puts the test in control of it. */
export function installFrameClock(): void {
  const request = window.requestAnimationFrame.bind(window);
  window.frameClockMs = 0;
  window.requestAnimationFrame = (callback) => request(() => callback(window.frameClockMs));
}

/** Plays for up to `playMs`, then waits until the page has been idle for several frames. */
export async function advanceFrames(playMs: number): Promise<void> {
  const [FRAME_MS, IDLE_FRAMES] = [100, 3];
  await window.redoscope!.ready;
  let remainingMs = playMs;
  for (let idle = 0; idle < IDLE_FRAMES; idle++) {
    const { state } = window.redoscope!.state() as PageState;
    const plays = state === 'playing' && remainingMs > 0;
    if (plays) remainingMs -= FRAME_MS;
    if (plays || state === 'stepping') window.frameClockMs += FRAME_MS;
    const isReading = document.querySelector('[data-caption="account.pending"]');
    if (plays || isReading || state === 'stepping' || state === 'seeking') idle = -1;
    await new Promise((resolve) => requestAnimationFrame(resolve));
    // A background task runs after React's deferred work.
    if (idle >= 0) await scheduler.postTask(() => {}, { priority: 'background' });
  }
}

/** Reads the screen through the DOM and the console API. */
export function readScreen(suggestedAction: string): Screen {
  const api = window.redoscope!;
  // A tour hides these parts of the first screen, but they must stay correct.
  const hiddenByTour = '[data-status-only] :is(#headline + p, [aria-label=Steps] li)';
  const all = (selector: string, root: ParentNode = document): HTMLElement[] =>
    [...root.querySelectorAll<HTMLElement>(selector)].filter(
      (each) => each.checkVisibility({ visibilityProperty: true }) || each.matches(hiddenByTour),
    );
  const nameOf = (element: HTMLElement | undefined): string =>
    (element?.ariaLabel ?? element?.textContent ?? '').trim();
  const textOf = (selector: string): string => nameOf(all(selector)[0]);
  // Some of the picture's buttons are created only once the pointer has moved over it.
  all('main [role=img]')[0]?.dispatchEvent(new PointerEvent('pointermove', { bubbles: true }));

  const practice = all('[data-practice]')[0]?.dataset['practice'];
  const suggested = 'main:not([data-practice]) + * [data-answered], [data-is=action]';
  // The bar's exit has the same name as the header's button, and its menu has the quorum rules.
  const uniqueName = (control: HTMLElement): string =>
    nameOf(control) === 'Contents' && !control.matches('[data-questions]')
      ? 'Back to the contents'
      : nameOf(control)
          .replace('Other things to try', 'Write quorum')
          .replace(/, which holds your word .*/, '');
  const controlName = (control: HTMLElement): string => {
    if (control.matches('[role=dialog][aria-label=Contents] [aria-expanded]'))
      return `Lessons of ${control.closest('li')?.querySelector('a')?.textContent}`;
    const isRemedy =
      control.matches('[data-stepping] *') && /^Re(start|connect) /.test(nameOf(control));
    if (control.matches('[data-practice] form *')) return `Answer: ${nameOf(control)}`;
    if (control.matches('[data-is=choice]')) return `Predict: ${nameOf(control)}`;
    if (control.matches('[data-answered=true]')) return 'Next';
    return isRemedy || control.matches(suggested) ? suggestedAction : uniqueName(control);
  };
  const controls = all('button, a[href], select', all('body > [role=dialog]')[0]).filter(
    (control) => !control.matches(':disabled, [aria-disabled=true], [data-term], [data-skip]'),
  );
  window.controlsByName = new Map(controls.map((control) => [controlName(control), control]));

  const identify = (): Pick<Screen, 'kind' | 'place'> => {
    const view = textOf('[aria-label=Views] [aria-selected=true], [data-further][aria-current]');
    // The steps are the first screen's, although the header marks Cluster.
    if (view && all('[data-stepping]').length === 0) return { kind: 'workbench', place: view };
    if (all('[data-sandbox]').length > 0) return { kind: 'first screen', place: '' };
    if (textOf('section[data-lesson]')) return { kind: 'question', place: textOf('#header > p') };
    const { id, config } = api.run().scenario;
    return config.deployment && all('main [type=range]').length > 0
      ? { kind: 'incident', place: id }
      : { kind: 'page', place: textOf('main h2') };
  };
  const shown = practice
    ? { kind: 'practice' as const, place: `${practice} ${textOf('#problem')}` }
    : identify();
  const view = api.state() as PageState & { readonly fault: string | null };
  return {
    ...(textOf('[role=dialog][aria-label=Contents]') ? { kind: 'course', place: '' } : shown),
    // A detour hides the caption, which still names the moment that the tour will return to.
    tourCaption: all('#tour')[0]?.querySelector('blockquote')?.textContent.trim() ?? '',
    isSummary: all('[data-caption^="summary."]').length > 0,
    headline: textOf('#headline'),
    detail: `${textOf('#headline + p')} ${textOf('[data-verdict]')}`.trim(),
    steps: all('[data-stepping] li').map((step) =>
      step.ariaCurrent ? `[${nameOf(step)}]` : nameOf(step),
    ),
    controls: [...window.controlsByName.keys()],
    // biome-ignore lint/performance/useDomNodeTextContent: only visible text counts
    text: document.body.innerText,
    picture: api.displayList() as readonly DisplayItem[],
    description: textOf('main:has(#headline) [role=img]'),
    run: api.run(),
    view,
    position: view.position,
    hash: api.hash(),
    isPlaying: view.state === 'playing',
    link: new URL(api.url()).hash,
    address: location.hash,
    historyIndex: navigation.currentEntry?.index ?? 0,
    errors: view.fault ? [view.fault] : [],
  };
}
