import { canScroll } from '../../graphics/host/can-scroll.ts';
import type { LandingPage } from '../landing/landing-page.ts';

/** Gives the replay and the stepper the keys that they have in the app, which this page lacks. */
export function listenForStepKeys(page: LandingPage): void {
  const { stepper } = page.playerHandle;
  const leave = (): void => (page.opened.value ? page.opened.choose(null) : page.stopStepping());
  const handlerFor = (key: string): (() => void) | null => {
    if (key === 'Escape') return leave;
    if (!key.startsWith('Page') || canScroll(key)) return null;
    if (key === 'PageUp') return stepper.hasSteps() ? () => page.step(-1) : null;
    return stepper.hasSteps() || page.offersReplay() ? () => page.step(1) : null;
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
