import { canScroll } from '../../graphics/host/can-scroll.ts';
import type { LandingPage } from '../landing/landing-page.ts';

/** Gives the replay and the stepper the keys that they have in the app, which this page lacks. */
export function listenForStepKeys(page: LandingPage): void {
  const { stepper } = page.playerHandle;
  const leave = (): void => (page.opened.value ? page.opened.choose(null) : page.stopStepping());
  const handlerFor = (key: string): (() => void) | null => {
    if (key === 'Escape') return leave;
    const direction = key === 'PageDown' ? 1 : -1;
    const hasStep = stepper.hasSteps() || (direction === 1 && page.offersReplay());
    return key.startsWith('Page') && hasStep && !canScroll(key) ? () => page.step(direction) : null;
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, target, repeat, altKey, ctrlKey, metaKey, shiftKey } = event;
    const isOwned = target instanceof Element && target.closest('select, [role=dialog]');
    const handler = !(isOwned || altKey || ctrlKey || metaKey || shiftKey) && handlerFor(key);
    if (!handler) return;
    event.preventDefault();
    event.stopPropagation();
    if (!repeat) handler();
  };
  addEventListener('keydown', onKeyDown, { capture: true });
}
